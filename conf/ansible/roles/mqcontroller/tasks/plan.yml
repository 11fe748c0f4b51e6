---
- name: Claim the state directory
  mqcontroller_workstation:
    step: claim
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
    run: "{{ lookup('mqcontroller_run') }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}
  when: not ansible_check_mode

- name: Download the archives
  ansible.builtin.get_url:
    url: "{{ item.url }}"
    checksum: "{{ item.checksum }}"
    dest: "{{ item.path }}"
    mode: "0644"
  loop: "{{ mqcontroller_checked.downloads }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}
  when: not ansible_check_mode

- name: Install Java
  ansible.builtin.include_tasks: java.yml
  when: mqcontroller_inspected.packages | length > 0 and not ansible_check_mode

- name: Generate the certificates and the machines' directories
  mqcontroller_workstation:
    step: plan
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
    run: "{{ lookup('mqcontroller_run') }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}
  register: mqcontroller_plan

- name: Compare them with the machines and their processes
  mqcontroller_machine:
    step: compare
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"
  register: mqcontroller_compared

- name: List the changes
  ansible.builtin.debug:
    msg: "{{ mqcontroller_compared.changes }}"
  changed_when: ansible_check_mode
  when: mqcontroller_compared.changes | length > 0
