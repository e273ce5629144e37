---
# What ../networks.yml has chosen.
lab_shop: "{{ hostvars.c1.lab_shop_result }}"
lab_office: "{{ hostvars.c1.lab_office_result }}"
lab_web_1: "{{ lab_shop.workloads['web-1'] }}"
lab_web_2: "{{ lab_shop.workloads['web-2'] }}"
lab_admin_1: "{{ lab_shop.workloads['admin-1'] }}"
lab_db_1: "{{ lab_shop.workloads['db-1'] }}"
lab_store_1: "{{ hostvars.c1.lab_storage_result.workloads['store-1'] }}"
lab_website: "{{ lab_shop.load_balancers.website.addresses }}"
lab_stream: "{{ lab_shop.load_balancers.stream.addresses }}"
lab_host: ["{{ hostvars.h1.lab_mgmt_address }}"] # the outside address of the network office
