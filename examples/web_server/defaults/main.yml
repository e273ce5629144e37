---
web_server_name: "{{ inventory_hostname }}"
web_server_switch: web
web_server_vip: 10.9.0.1:80
