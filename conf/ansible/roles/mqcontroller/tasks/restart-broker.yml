---
- name: Check the other replicas
  ansible.builtin.import_tasks: may-restart.yml

- name: Restart the broker as a slave
  block:
    # A group of one replica has no successor for its master.
    - name: Drain the machine
      ansible.builtin.command:
        argv: >-
          {{ [mqcontroller_mqctl, 'drain', '--machine', mqcontroller_machine.address]
             + ([mqcontroller_wait] if mqcontroller_brokers | selectattr('group', '==', mqcontroller_machine.group) | list | length > 1 else []) }}
      delegate_to: localhost
      become: false
      changed_when: true

    - name: Restart the broker
      ansible.builtin.import_tasks: apply.yml

    - name: Wait until its group is in sync
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", group, check, "{{ mqcontroller_cluster }}/{{ mqcontroller_machine.group }}", "{{ mqcontroller_wait }}"]
      delegate_to: localhost
      become: false
      changed_when: false

    - name: Note with which files it runs
      ansible.builtin.import_tasks: stamp.yml
  always:
    - name: Undrain the machine
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", undrain, --machine, "{{ mqcontroller_machine.address }}"]
      delegate_to: localhost
      become: false
      changed_when: true
