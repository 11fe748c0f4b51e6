"""Runs one step of the playbook on a machine of the cluster."""
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.mqcontroller.inspection import inspect
from ansible.module_utils.mqcontroller.installer import Installer
from ansible.module_utils.mqcontroller.inventory import Machine
from ansible.module_utils.mqcontroller.system import decode, respond


def run(step, kind, machine, plan, contents):
    machine = Machine(decode(machine))
    if step == 'inspect':
        return inspect(machine)
    method = getattr(Installer(machine, plan, decode(contents)), step)
    return method(kind) if kind else method()


def main():
    module = AnsibleModule(supports_check_mode=True, argument_spec={
        'step': {'required': True, 'choices': ['inspect', 'compare', 'prepare', 'start', 'restart', 'verify']},
        'kind': {},
        'machine': {'required': True, 'no_log': True},
        'plan': {'type': 'dict'},
        'contents': {'no_log': True},
    })
    respond(module, run)


if __name__ == '__main__':
    main()
