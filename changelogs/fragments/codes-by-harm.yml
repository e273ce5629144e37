---
breaking_changes:
  - A task now stops before it writes if it causes ``duplicate_address``, ``name_or_vip_taken``, ``tunnel_key_taken``, ``several_source_nat_rules``,
    ``next_hop_is_router``, ``network_function_ignored``, ``vip_ignored`` or ``nat_translates_all_ports``. This includes ``port_pool``, and no longer needs
    ``wait``. If your tasks move an address, a VIP or a floating IP, remove the old use first, or make both changes in one ``topology`` task. If the conflict
    is intentional, add the entry that the message prints to ``accept_warnings``.
  - A new key that is one typo away from a known key, and a new unknown DHCP option, now stop the task with the new code ``misspelled_key`` instead of
    ``unknown_key``. Correct the key, or accept the new code if your OVN release knows the key.
  - Warning codes with the same meaning were merged. In ``accept_warnings``, ``ovn_accept_warnings`` and programs that read ``diagnostics``, replace
    ``address_with_two_uses``, ``external_address_taken`` and ``health_check_source_taken`` with ``duplicate_address``;
    ``name_has_spaces`` and ``name_is_number`` with ``name_not_canonical``;
    ``multicast_querier_without_source`` and ``router_port_without_addresses`` with ``value_missing``;
    ``load_balancer_with_several_gateways`` with ``value_needs_other_release``;
    ``next_hops_unused`` with ``next_hop_outside_networks``;
    ``port_without_binding`` with ``row_without_flows``;
    ``spelling_ignored`` with ``existing_row_invalid``;
    ``subnet_without_router_port`` with ``address_outside_subnet``;
    and ``template_variable_missing`` with ``named_row_missing``.
  - The ``dependent_row_removed`` and ``prune_removes_drop_rules`` warnings were removed, because the diff shows these rows. Remove the codes from
    ``accept_warnings``, and review removals with ``--check --diff``.
  - network - an address in ``port_security`` that belongs to another workload or to a load balancer now causes ``option_without_effect`` instead of
    ``duplicate_address``. If you accept this warning, change its code.
  - topology - with ``prune``, a list without a value is now always an error if it would remove rows, and the ``list_without_value`` warning is gone. Write
    ``[]`` for an empty list.
  - topology - ``prune`` now fails, as ``exact`` does, if it would remove a row that is the only value in a column of another owner's row, such as a port's
    DHCP options. Clear that column first, or keep the row in the document.
