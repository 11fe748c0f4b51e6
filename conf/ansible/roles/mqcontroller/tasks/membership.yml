---
- name: Make every controller of the inventory a voter
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  become: false
  block:
    - name: Wait for a leader
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", node, list, -o, json]
      register: mqcontroller_nodes
      until: mqcontroller_nodes.rc == 0
      retries: 12
      changed_when: false

    - name: Add the new controllers
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", node, add, "{{ item.id }}", "--address={{ item.address }}:9877", "{{ mqcontroller_wait }}"]
      loop: "{{ mqcontroller_controllers | rejectattr('id', 'in', (mqcontroller_nodes.stdout | from_json).members | map(attribute='id') | list) | list }}"
      changed_when: true

    - name: Let them vote
      ansible.builtin.command:
        argv: >-
          {{ [mqcontroller_mqctl, 'node']
             + (['replace', item.replaces, item.id, '--yes'] if item.replaces in mqcontroller_voters else ['promote', item.id])
             + [mqcontroller_wait] }}
      loop: "{{ mqcontroller_controllers | rejectattr('id', 'in', mqcontroller_voters) | list }}"
      vars:
        mqcontroller_voters: "{{ (mqcontroller_nodes.stdout | from_json).members | selectattr('part', '==', 'voter') | map(attribute='id') | list }}"
      changed_when: true
