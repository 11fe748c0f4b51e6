---
- name: Read the service's state
  ansible.builtin.shell:  # noqa: command-instead-of-module
    cmd: >-
      systemctl is-active {{ mqcontroller_service.unit }}; cat {{ mqcontroller_stamp }};
      sha256sum {{ mqcontroller_files[mqcontroller_kind] | map(attribute='dest') | map('quote') | join(' ') }}
  register: mqcontroller_state
  changed_when: false
  failed_when: false

# A running process follows changes of the controllers' membership, so those lines need no restart.
- name: Find what has changed
  ansible.builtin.set_fact:
    mqcontroller_running: "{{ 'active' in mqcontroller_state.stdout_lines }}"
    mqcontroller_digest: "{{ mqcontroller_wanted }}"
    mqcontroller_changed: "{{ mqcontroller_wanted not in mqcontroller_state.stdout_lines }}"
    mqcontroller_outdated: >-
      {{ mqcontroller_files[mqcontroller_kind] | rejectattr('sum', 'in', mqcontroller_state.stdout_lines) | map(attribute='dest') | list }}
  vars:
    mqcontroller_wanted: >-
      {{ mqcontroller_files[mqcontroller_kind] | map(attribute='base64') | map('b64decode') | join
         | regex_replace('(?m)^(controllerDLegerPeers|controllerAddr) *=.*$', '') | hash('sha256') }}
