---
# The target appears only when it is complete. Each archive holds one directory.
- name: Look for the release
  ansible.builtin.stat:
    path: "{{ mqcontroller_unpacked_to }}"
  register: mqcontroller_unpacked

- name: Install the release
  when: not mqcontroller_unpacked.stat.exists
  block:
    - name: Create a directory for the archive
      ansible.builtin.file:
        path: "{{ mqcontroller_unpacked_to }}.new"
        state: directory
        mode: "0755"

    - name: Unpack the archive
      ansible.builtin.unarchive:
        src: "{{ mqcontroller_unpacked_from }}"
        dest: "{{ mqcontroller_unpacked_to }}.new"

    - name: Move the release into place
      ansible.builtin.shell:
        cmd: to={{ mqcontroller_unpacked_to | quote }}; chown -R "$(id -u):$(id -g)" "$to.new" && mv -T "$to.new"/* "$to" && rmdir "$to.new"
        creates: "{{ mqcontroller_unpacked_to }}"
