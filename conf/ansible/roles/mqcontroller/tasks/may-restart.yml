---
- name: Wait until the cluster can do without this machine
  ansible.builtin.command:
    argv: >-
      {{ [mqcontroller_mqctl, 'roll', '--dry-run', '--start-over', '--exec=true', '--machine', mqcontroller_machine.address]
         + (['--controllers'] if mqcontroller_kind == 'controller' else [])
         + (['--allow-downtime'] if mqcontroller_allow_downtime | bool else []) }}
  delegate_to: localhost
  become: false
  register: mqcontroller_possible
  until: mqcontroller_possible.rc == 0
  retries: 12
  changed_when: false
