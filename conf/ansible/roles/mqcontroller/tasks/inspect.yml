---
- name: Inspect the machines
  mqcontroller_machine:
    step: inspect
    machine: "{{ mqcontroller_variables | to_json | b64encode }}"
  register: mqcontroller_inspected
  ignore_unreachable: true
  # The workstation reports a failure together with the other problems.
  ignore_errors: true
  any_errors_fatal: false
