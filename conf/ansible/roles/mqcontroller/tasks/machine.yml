---
- name: Look for Java and unzip
  ansible.builtin.shell: command -v java && command -v unzip
  register: mqcontroller_programs
  changed_when: false
  failed_when: false

- name: Install Java and unzip
  ansible.builtin.package:
    name: "{{ mqcontroller_packages }}"
  when: mqcontroller_programs.rc != 0

- name: Install mqcontroller
  ansible.builtin.import_tasks: unpack.yml
  vars:
    mqcontroller_unpacked_from: "{{ mqcontroller_archives.results[0].stat.path }}"
    mqcontroller_unpacked_to: "{{ mqcontroller_own_release }}"

- name: Install RocketMQ
  ansible.builtin.import_tasks: unpack.yml
  vars:
    mqcontroller_unpacked_from: "{{ mqcontroller_archives.results[1].stat.path }}"
    mqcontroller_unpacked_to: "{{ mqcontroller_rocketmq_release }}"
  when: group_names | intersect(['nameservers', 'brokers']) | length > 0

- name: Link the paths that the manual and the backup use
  ansible.builtin.file:
    src: "{{ item.0 }}"
    dest: "{{ item.1 }}"
    state: link
  loop:
    - ["{{ mqcontroller_own_release }}", /opt/mqcontroller]
    - [/opt/mqcontroller/bin/mqctl, /usr/local/bin/mqctl]

- name: Set the kernel's parameters
  when: "'brokers' in group_names"
  block:
    - name: Write the kernel's parameters
      ansible.builtin.template:
        src: sysctl.conf.j2
        dest: /etc/sysctl.d/60-mqbroker.conf
        mode: "0644"
      register: mqcontroller_sysctl

    # systemd skips this unit in a container.
    - name: Apply the kernel's parameters  # noqa: no-handler
      ansible.builtin.systemd:
        name: systemd-sysctl
        state: restarted
      when: mqcontroller_sysctl is changed
