---
# Installs a secured cluster, or brings it up to date with its inventory. docs/install.md describes its use.
- name: Check everything, and change nothing
  hosts: controllers:nameservers:brokers
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check
      ansible.builtin.import_role: {name: mqcontroller, tasks_from: check}

- name: Make the cluster run the inventory
  hosts: controllers:nameservers:brokers
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Plan
      ansible.builtin.import_role: {name: mqcontroller, tasks_from: plan}
    - name: Apply
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: apply}
      when: not ansible_check_mode
