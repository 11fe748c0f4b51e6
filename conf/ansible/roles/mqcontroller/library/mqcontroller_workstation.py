"""Runs one step of the playbook on the workstation."""
from functools import partial

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.mqcontroller.checks import check, check_inventory
from ansible.module_utils.mqcontroller.cluster import Cluster
from ansible.module_utils.mqcontroller.inventory import Inventory, Machine
from ansible.module_utils.mqcontroller.plan import plan
from ansible.module_utils.mqcontroller.state import State
from ansible.module_utils.mqcontroller.system import decode, respond


def run_step(preview, step, inventory, inspections, run, kind, outdated, restarted):
    inventory = Inventory([Machine(decode(text), found) for text, found in zip(inventory, inspections)])
    check_inventory(inventory)
    state = State.find(inventory)
    cluster = Cluster(inventory, state)
    return {
        'check': partial(check, inventory, state),
        'claim': lambda: state.claim(run['pid']),
        'plan': lambda: plan(inventory, state, preview, run['scratch']),
        'join_controllers': cluster.join_controllers,
        'announce': cluster.announce,
        'join_brokers': cluster.join_brokers,
        'roll': partial(cluster.roll, kind, outdated, restarted),
        'finish': cluster.finish,
    }[step]()


def main():
    module = AnsibleModule(supports_check_mode=True, argument_spec={
        'step': {'required': True},
        'inventory': {'required': True, 'type': 'list', 'elements': 'str', 'no_log': True},
        'inspections': {'required': True, 'type': 'list', 'elements': 'dict'},
        'run': {'type': 'dict'},
        'kind': {},
        'outdated': {'type': 'list', 'elements': 'str'},
        'restarted': {'type': 'list', 'elements': 'str'},
    })
    respond(module, partial(run_step, module.check_mode))


if __name__ == '__main__':
    main()
