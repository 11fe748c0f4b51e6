---
# Installs and starts a service that is not running. A running one whose files have changed is left to restart.yml.
- name: List the service's files
  ansible.builtin.set_fact:
    mqcontroller_files: >-
      {{ mqcontroller_files | default({}) | combine({mqcontroller_kind: lookup('template', 'files.json.j2', convert_data=false) | from_json}) }}
  no_log: true

- name: Compare them with the machine's
  ansible.builtin.import_tasks: compare.yml

- name: Update the files that need no restart
  ansible.builtin.include_tasks: install.yml
  when: mqcontroller_outdated | length > 0 and not (mqcontroller_running and mqcontroller_changed)

- name: Start the service
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: "{{ [mqcontroller_service.unit] + mqcontroller_service.other_units | select('search', '[.]timer$') | list }}"

- name: Note with which files it runs
  ansible.builtin.include_tasks: stamp.yml
  when: mqcontroller_changed and not mqcontroller_running
