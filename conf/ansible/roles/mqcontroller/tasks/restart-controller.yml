---
- name: Check the other controllers
  ansible.builtin.import_tasks: may-restart.yml

- name: Restart the controller
  ansible.builtin.import_tasks: apply.yml

- name: Wait for the controller
  ansible.builtin.import_tasks: may-restart.yml

- name: Note with which files it runs
  ansible.builtin.import_tasks: stamp.yml
