---
- name: Write the digest of the service's files
  ansible.builtin.copy:
    content: "{{ mqcontroller_digest }}\n"
    dest: "{{ mqcontroller_stamp }}"
    mode: "0600"
