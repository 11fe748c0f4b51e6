---
# At most one turn for each outdated machine, and a last one that finishes the roll.
- name: Restart in turn each outdated {{ mqcontroller_kind }}
  ansible.builtin.include_tasks: turn.yml
  vars:
    mqcontroller_outdated: >-
      {{ ansible_play_hosts_all | map('extract', hostvars, 'mqcontroller_started_' ~ mqcontroller_kind)
         | map(attribute='outdated', default=[]) | flatten }}
  loop: "{{ range(mqcontroller_outdated | length + 1) | list if mqcontroller_outdated else [] }}"
  loop_control: {loop_var: mqcontroller_turn}
