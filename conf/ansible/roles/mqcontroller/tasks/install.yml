---
- name: Create the service's user
  ansible.builtin.user:
    name: "{{ mqcontroller_service.unit }}"
    system: true
    create_home: false
    shell: /usr/sbin/nologin

- name: Create the service's directories
  ansible.builtin.file:
    path: "{{ item.0 }}"
    state: directory
    owner: "{{ item.1 }}"
    group: "{{ item.1 }}"
    mode: "{{ item.2 }}"
  loop:
    - ["{{ mqcontroller_etc }}", root, "0755"]
    - ["/etc/systemd/system/{{ mqcontroller_service.unit }}.service.d", root, "0755"]
    - ["{{ mqcontroller_etc }}/{{ mqcontroller_service.holder }}", "{{ mqcontroller_service.unit }}", "0700"]
    - ["{{ mqcontroller_service.directory }}", "{{ mqcontroller_service.unit }}", "0755"]

# The loop holds only paths, so that the output shows no secret.
- name: Install the service's files
  ansible.builtin.copy:
    content: "{{ mqcontroller_file.base64 | b64decode | string }}"
    dest: "{{ item }}"
    owner: "{{ mqcontroller_file.owner }}"
    group: "{{ mqcontroller_file.group }}"
    mode: "{{ mqcontroller_file.mode }}"
    validate: "{{ mqcontroller_file.validate | default(omit, true) }}"
  vars:
    mqcontroller_file: "{{ mqcontroller_files[mqcontroller_kind] | selectattr('dest', '==', item) | first }}"
  loop: "{{ mqcontroller_outdated }}"
  diff: false

- name: Reload the units
  ansible.builtin.systemd:
    daemon_reload: true
