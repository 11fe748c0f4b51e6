---
- name: Wait until the started brokers are in sync
  when: not mqcontroller_running
  delegate_to: localhost
  become: false
  block:
    - name: Wait for the broker's registration
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", group, describe, "{{ mqcontroller_cluster }}/{{ mqcontroller_machine.group }}"]
      register: mqcontroller_described
      until: (mqcontroller_machine.address ~ ':') in mqcontroller_described.stdout
      retries: "{{ mqcontroller_retries }}"
      changed_when: false

    - name: Wait for its group
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", group, check, "{{ mqcontroller_cluster }}/{{ mqcontroller_machine.group }}", "{{ mqcontroller_wait }}"]
      changed_when: false
