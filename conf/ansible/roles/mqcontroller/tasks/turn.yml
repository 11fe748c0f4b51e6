---
- name: Wait for the cluster, and release the next {{ mqcontroller_kind }}
  mqcontroller_workstation:
    step: roll
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
    kind: "{{ mqcontroller_kind }}"
    outdated: "{{ mqcontroller_outdated }}"
    restarted: "{{ mqcontroller_next.restarted if mqcontroller_turn else [] }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}
  register: mqcontroller_next

- name: Restart the {{ mqcontroller_kind }}
  mqcontroller_machine:
    step: restart
    kind: "{{ mqcontroller_kind }}"
    machine: "{{ hostvars[item].mqcontroller_described }}"
    plan: "{{ mqcontroller_plan.machines[item] }}"
    contents: "{{ lookup('file', mqcontroller_plan.machines[item].contents) }}"
  loop: "{{ mqcontroller_next.released }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: "{{ item }}"
