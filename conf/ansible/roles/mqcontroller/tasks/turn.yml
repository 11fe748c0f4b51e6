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
  # A turn that releases no machine has finished the roll. The later turns are skipped, and their result releases none either.
  when: mqcontroller_turn == 0 or mqcontroller_next.released | default([]) | length > 0
  register: mqcontroller_next

- name: Restart the {{ mqcontroller_kind }}
  mqcontroller_machine:
    step: restart
    kind: "{{ mqcontroller_kind }}"
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"
  when: inventory_hostname in mqcontroller_next.released | default([])
