---
- name: Compare the service's files with the machine's
  ansible.builtin.import_tasks: compare.yml

- name: Restart the service with its new files
  ansible.builtin.include_tasks: restart-{{ mqcontroller_kind }}.yml
  when: mqcontroller_changed
