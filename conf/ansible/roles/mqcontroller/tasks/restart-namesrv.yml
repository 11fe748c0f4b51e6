---
- name: Restart the name server
  ansible.builtin.import_tasks: apply.yml

- name: Wait until every master has registered with it
  ansible.builtin.command:
    argv: ["{{ mqcontroller_mqadmin }}", clusterList, -n, "{{ mqcontroller_machine.address }}:9876"]
  delegate_to: localhost
  become: false
  register: mqcontroller_routes
  until: mqcontroller_routes.stdout | regex_findall('(\S+) +0 +\S+:\d+') is superset(mqcontroller_groups)
  retries: "{{ mqcontroller_retries }}"
  changed_when: false

- name: Note with which files it runs
  ansible.builtin.import_tasks: stamp.yml
