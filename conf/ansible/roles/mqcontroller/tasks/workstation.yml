---
- name: Check the inventory
  ansible.builtin.assert:
    quiet: true
    that:
      - groups.controllers | default([]) | length > 0
      - groups.nameservers | default([]) | length > 0
      - groups.brokers | default([]) | length > 0
      - mqcontroller_archive | length > 0
      - mqcontroller_rocketmq_archive | length > 0
      - mqcontroller_id is defined or 'controllers' not in group_names
      - mqcontroller_group is defined or 'brokers' not in group_names
      - ansible_limit is not defined
      - not ansible_check_mode
    fail_msg: The playbook needs the whole inventory in the form of conf/ansible/inventory.yml, and supports neither --limit nor --check.

- name: Describe the machine
  ansible.builtin.set_fact:
    mqcontroller_machine:
      address: "{{ mqcontroller_address | default(ansible_host) }}"
      zone: "{{ mqcontroller_zone | default('') }}"
      id: "{{ mqcontroller_id | default('') }}"
      replaces: "{{ mqcontroller_replaces | default('') }}"
      group: "{{ mqcontroller_group | default('') }}"

- name: Write the cluster's files
  run_once: true  # noqa: run-once[task]
  delegate_to: localhost
  become: false
  vars:
    mqcontroller_sources:
      - {from: "{{ mqcontroller_archive }}", checksum: "{{ mqcontroller_archive_checksum }}"}
      - {from: "{{ mqcontroller_rocketmq_archive }}", checksum: "{{ mqcontroller_rocketmq_archive_checksum }}"}
    mqcontroller_download: "{{ mqcontroller_work }}/{{ (item.from | hash('sha256'))[:12] }}-{{ item.from | urlsplit('path') | basename }}"
    mqcontroller_operator: "{{ mqcontroller_secured }}/operator-{{ mqcontroller_operators[0] }}"
    mqcontroller_tools: "{{ mqcontroller_work }}/{{ mqcontroller_rocketmq_release | basename }}"
  block:
    - name: Create the workstation's directories
      ansible.builtin.file:
        path: "{{ mqcontroller_state_dir }}/{{ item.0 }}"
        state: directory
        mode: "{{ item.1 }}"
      loop: [[work, "0700"], [bin, "0755"], [prometheus, "0755"]]

    - name: Download the archives
      ansible.builtin.get_url:
        url: "{{ item.from }}"
        checksum: "{{ item.checksum }}"
        dest: "{{ mqcontroller_download }}"
        mode: "0644"
      loop: "{{ mqcontroller_sources }}"
      when: item.from is url(['http', 'https', 'ftp']) and mqcontroller_download is not exists

    - name: Identify the archives
      ansible.builtin.stat:
        path: "{{ mqcontroller_download if item.from is url(['http', 'https', 'ftp']) else (inventory_dir, item.from) | path_join }}"
        follow: true
        checksum_algorithm: sha256
      loop: "{{ mqcontroller_sources }}"
      register: mqcontroller_archives
      failed_when: not mqcontroller_archives.stat.exists

    - name: Unpack RocketMQ for mqadmin
      ansible.builtin.import_tasks: unpack.yml
      vars:
        mqcontroller_unpacked_from: "{{ mqcontroller_archives.results[1].stat.path }}"
        mqcontroller_unpacked_to: "{{ mqcontroller_tools }}"

    - name: Describe the controllers and the groups to mqctl
      ansible.builtin.template:
        src: "{{ 'group' if item else 'controllers' }}.conf.j2"
        dest: "{{ mqcontroller_work }}/{{ 'group-' ~ item if item else 'controllers' }}.conf"
        mode: "0600"
      loop: "{{ [''] + mqcontroller_groups }}"

    - name: Generate the certificates and secrets
      ansible.builtin.command:
        argv: >-
          {{ [mqcontroller_home ~ '/bin/mqctl', 'security', 'update', '-o', 'json', '-c', mqcontroller_work ~ '/controllers.conf',
              '--out', mqcontroller_secured, '--install-dir', mqcontroller_etc, '--days', mqcontroller_certificate_days | string]
             + ['--require-tls' if mqcontroller_require_tls | bool else '--no-require-tls']
             + mqcontroller_groups | map('regex_replace', '^(.+)$', '--broker=' ~ mqcontroller_work ~ '/group-\1.conf') | list
             + mqcontroller_operators | map('regex_replace', '^', '--operator=') | list }}
      register: mqcontroller_generated
      changed_when: mqcontroller_generated.rc == 0 and (mqcontroller_generated.stdout | from_json).changed | length > 0

    - name: Write the tools and the job of Prometheus
      ansible.builtin.template:
        src: "{{ item.0 | basename }}.j2"
        dest: "{{ mqcontroller_state_dir }}/{{ item.0 }}"
        mode: "{{ item.1 }}"
      loop: [[bin/mqctl, "0755"], [bin/mqadmin, "0755"], [work/operator-tls.properties, "0644"], [prometheus/prometheus.yml, "0644"]]

    - name: Copy the files that they need
      ansible.builtin.copy:
        src: "{{ item.0 }}"
        dest: "{{ item.1 }}/"
        mode: "{{ item.2 }}"
      loop:
        - ["{{ mqcontroller_operator }}/tools.yml", "{{ mqcontroller_tools }}/conf", "0600"]
        - ["{{ mqcontroller_operator }}/ca.pem", "{{ mqcontroller_state_dir }}/prometheus", "0644"]
        - ["{{ mqcontroller_home }}/conf/prometheus/rules.yml", "{{ mqcontroller_state_dir }}/prometheus", "0644"]

    - name: Point mqctl to the cluster
      ansible.builtin.command:
        argv:
          - "{{ mqcontroller_mqctl }}"
          - context
          - add
          - prod
          - --endpoints={{ mqcontroller_controller_addresses | join(',') }}
          - --ca={{ mqcontroller_operator }}/ca.pem
          - --cert={{ mqcontroller_operator }}/cert.pem
          - --key={{ mqcontroller_operator }}/key.pem
      changed_when: false
