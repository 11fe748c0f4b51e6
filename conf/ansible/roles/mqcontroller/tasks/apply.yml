---
# Services that are not running start before others of their kind restart, so that a rolling restart finds them healthy.
- name: Upload the archives
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: "{{ mqcontroller_compared.uploads[item] }}"
    mode: "0600"
  loop: "{{ mqcontroller_compared.uploads | list }}"
  diff: false

- name: Install the software, and check the brokers' settings
  mqcontroller_machine:
    step: prepare
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"
  when: mqcontroller_compared.changes | length > 0

- name: Start the controllers
  mqcontroller_machine:
    step: start
    kind: controller
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"
  when: "'controllers' in group_names"
  register: mqcontroller_started_controller

- name: Make every controller a voter
  mqcontroller_workstation:
    step: join_controllers
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}

- name: Roll the controllers
  ansible.builtin.import_tasks: roll.yml
  vars: {mqcontroller_kind: controller}

- name: Start the name servers
  mqcontroller_machine:
    step: start
    kind: namesrv
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"
  when: "'nameservers' in group_names"
  register: mqcontroller_started_namesrv

- name: Start the brokers
  mqcontroller_machine:
    step: start
    kind: broker
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"
  when: "'brokers' in group_names"
  register: mqcontroller_started_broker

- name: Wait for the brokers, and replace lost ones
  mqcontroller_workstation:
    step: join_brokers
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}

# Only now can the controllers see whether a broker holds central settings that they have lost.
- name: Announce the name servers and the controllers' zones
  mqcontroller_workstation:
    step: announce
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}

- name: Roll the name servers
  ansible.builtin.import_tasks: roll.yml
  vars: {mqcontroller_kind: namesrv}

- name: Roll the brokers
  ansible.builtin.import_tasks: roll.yml
  vars: {mqcontroller_kind: broker}

- name: Verify the certificates, open new groups, and wait until the cluster is healthy
  mqcontroller_workstation:
    step: finish
    inventory: "{{ mqcontroller_inventory }}"
    inspections: "{{ mqcontroller_inspections }}"
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  vars: {ansible_become: false}
  register: mqcontroller_finished

- name: Verify that each process runs its files
  mqcontroller_machine:
    step: verify
    machine: "{{ mqcontroller_described }}"
    plan: "{{ mqcontroller_own_plan }}"
    contents: "{{ mqcontroller_own_contents }}"

- name: Show how to use the cluster
  ansible.builtin.debug:
    msg: "{{ mqcontroller_finished.summary }}"
  run_once: true  # noqa: run-once[task]
