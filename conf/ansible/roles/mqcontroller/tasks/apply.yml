---
- name: Install the new files
  ansible.builtin.import_tasks: install.yml

- name: Restart the service
  ansible.builtin.systemd:
    name: "{{ mqcontroller_service.unit }}"
    state: restarted
