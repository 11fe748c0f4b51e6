---
- name: Reject --limit
  ansible.builtin.fail:
    msg: The machines depend on each other, so omit --limit. A run restarts only what has changed, and --check lists that.
  run_once: true  # noqa: run-once[task]
  when: ansible_limit is defined

- name: Inspect the machines
  ansible.builtin.import_tasks: inspect.yml

- name: Collect their variables
  ansible.builtin.set_fact:
    mqcontroller_described: "{{ mqcontroller_variables | to_json | b64encode }}"
  no_log: true

- name: Check the inventory, the workstation and the machines
  mqcontroller_workstation:
    step: check
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}
  register: mqcontroller_checked
