---
- name: Open the new groups, and check the cluster
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  become: false
  vars:
    mqcontroller_opened_file: "{{ mqcontroller_secured }}/opened-groups"
    mqcontroller_opened: "{{ lookup('file', mqcontroller_opened_file).splitlines() if mqcontroller_opened_file is exists else mqcontroller_groups }}"
    mqcontroller_new: "{{ mqcontroller_groups | difference(mqcontroller_opened) }}"
    mqcontroller_add: >-
      {{ [mqcontroller_mqctl, 'group', 'add', mqcontroller_cluster ~ '/' ~ item] + mqcontroller_group_add_options }}
  block:
    - name: Ask what the new groups lack
      ansible.builtin.command:
        argv: "{{ mqcontroller_add + ['--dry-run', '-o', 'json'] }}"
      loop: "{{ mqcontroller_new }}"
      register: mqcontroller_additions
      until: mqcontroller_additions.rc in [0, 4]
      retries: 12
      failed_when: mqcontroller_additions.rc not in [0, 4]
      changed_when: false

    - name: Copy the users and ACLs that mqctl names
      ansible.builtin.command:
        argv: "{{ [mqcontroller_mqadmin] + item.split() }}"
      loop: >-
        {{ mqcontroller_additions.results | map(attribute='stdout') | map('from_json') | map(attribute='obstacles', default=[]) | flatten
           | map('regex_findall', '"mqadmin (copy[^"]+)"') | flatten }}
      changed_when: true

    - name: Give them the cluster's topics
      ansible.builtin.command:
        argv: "{{ mqcontroller_add + ['--yes'] }}"
      loop: "{{ mqcontroller_new }}"
      changed_when: true

    - name: Note the open groups
      ansible.builtin.copy:
        content: "{{ mqcontroller_groups | sort | join('\n') }}\n"
        dest: "{{ mqcontroller_opened_file }}"
        mode: "0644"

    - name: Check the cluster's health
      ansible.builtin.command:
        argv: ["{{ mqcontroller_mqctl }}", health]
      register: mqcontroller_health
      until: mqcontroller_health.rc == 0
      retries: 12
      changed_when: false
