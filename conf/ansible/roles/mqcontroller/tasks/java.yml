---
- name: Install the packages
  ansible.builtin.package:
    name: "{{ mqcontroller_inspected.packages }}"
    update_cache: true

- name: Find the new Java
  ansible.builtin.import_tasks: inspect.yml
