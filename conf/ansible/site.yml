---
# Installs a secured cluster, or brings it up to date with its inventory. docs/install.md describes its use.
# Services that are not running start first, so that a rolling restart finds the others healthy.
- name: Prepare the files and the software
  hosts: controllers:nameservers:brokers
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Prepare the workstation
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: workstation}
    - name: Prepare the machines
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: machine}

- name: Start the controllers
  hosts: controllers
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    mqcontroller_kind: controller
  tasks:
    - name: Install and start
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: start}
    - name: Update the membership
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: membership}

- name: Restart changed controllers
  hosts: controllers
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  vars:
    mqcontroller_kind: controller
  tasks:
    - name: Restart
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: restart}

- name: Start the name servers
  hosts: nameservers
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    mqcontroller_kind: namesrv
  tasks:
    - name: Install and start
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: start}

- name: Start the brokers
  hosts: brokers
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    mqcontroller_kind: broker
  tasks:
    - name: Install and start
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: start}
    - name: Wait for the groups
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: groups}

- name: Restart changed name servers
  hosts: nameservers
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  vars:
    mqcontroller_kind: namesrv
  tasks:
    - name: Restart
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: restart}

- name: Restart changed brokers
  hosts: brokers
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  vars:
    mqcontroller_kind: broker
  tasks:
    - name: Restart
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: restart}

- name: Open new groups
  hosts: brokers
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Add the groups, and check the cluster
      ansible.builtin.include_role: {name: mqcontroller, tasks_from: finish}
