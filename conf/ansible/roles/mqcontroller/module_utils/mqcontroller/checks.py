"""Collects every reason why a run must not begin, each with its remedy."""
import json
import os
import re
import shutil
from collections import Counter
from pathlib import Path
from typing import Iterator

from .inspection import is_usable_java, store_paths
from .inventory import LISTS, REPLICATION_TLS, SECOND_BROKER, TOKEN, Service
from .state import State
from .system import Failure, attempt

COMMON_VARIABLES = ('archive', 'rocketmq_archive', 'state_dir', 'cluster', 'controller_group', 'operators', 'certificate_days',
                    'renew_certificates', 'controller_settings', 'restore')


def check_inventory(inventory):
    """Rejects an inventory of which the other checks could make no sense."""
    reject(list(inventory_problems(inventory)))


def check(inventory, state):
    reject([*workstation_problems(inventory, state), *machine_problems(inventory, state), *authority_problems(inventory, state),
            *controller_problems(inventory, state), *durability_problems(inventory)])
    return {'downloads': [archive for archive in state.archives().values() if not os.path.exists(archive['path'])]}


def reject(problems):
    if problems:
        raise Failure('Nothing was changed. Fix these problems, and repeat the run:', *(f'- {problem}' for problem in problems))


def inventory_problems(inventory):
    for kind, name in LISTS.items():
        if not inventory.services(kind):
            yield f'The inventory has no {name}. Give it the form of conf/ansible/inventory.yml.'
    for name in ('archive', 'rocketmq_archive'):
        if not getattr(inventory.common, name):
            yield f'Set mqcontroller_{name}.'
    if not inventory.common.operators:
        yield 'Set mqcontroller_operators to a list of at least one name.'
    for name in COMMON_VARIABLES:
        if any(getattr(service.machine, name) != getattr(inventory.common, name) for service in inventory.controllers):
            yield f'The controllers differ in mqcontroller_{name}. Set it once, for all machines.'
    if len({machine.require_tls for machine in inventory.machines}) > 1:
        yield 'The machines differ in mqcontroller_require_tls. Set it once, for all machines.'
    for services, name in ((inventory.controllers, 'id'), (inventory.brokers, 'group')):
        yield from (f'{service.machine.name}: Set mqcontroller_{name}.' for service in services if not getattr(service.machine, name))
    ids = Counter(service.machine.id for service in inventory.controllers if service.machine.id)
    yield from (f'{count} controllers have the id {name}. Give each its own.' for name, count in ids.items() if count > 1)
    for machine in (service.machine for service in inventory.controllers if service.machine.replaces in ids):
        yield f'{machine.name} replaces the controller {machine.replaces}. Delete that controller from the inventory.'
    for group in inventory.groups:
        if len({str(broker.settings.get(REPLICATION_TLS)) for broker in inventory.replicas(group)}) > 1:
            yield f'The brokers of {group} differ in {REPLICATION_TLS}. Set it once, for all machines.'
    for machine in inventory.machines:
        if SECOND_BROKER in machine.services:
            yield from (f'{machine.name}: {problem}' for problem in collisions(*machine.services_of('broker')))


def collisions(first: Service, second: Service) -> Iterator[str]:
    def paths(broker: Service) -> set:
        return set().union(*store_paths('broker', broker.settings).values())

    if first.holder == second.holder:
        yield 'Both brokers are in one group, which would not survive this machine. Correct mqcontroller_second_group.'
    if first.host != second.host:
        yield 'The brokers differ in brokerIP1, but are restarted as one machine. Give them the same address.'
    for shared in sorted(set(first.ports(first.settings)) & set(second.ports(second.settings))):
        yield f'Both brokers need port {shared}. Give the second its own in mqcontroller_second_broker_settings.'
    for shared in sorted(paths(first) & paths(second)):
        yield f'Both brokers would use {shared}. Change mqcontroller_second_broker_dir or mqcontroller_second_broker_settings.'


def workstation_problems(inventory, state):
    java_home = os.environ.get('JAVA_HOME')
    if not is_usable_java(f'{java_home}/bin/java' if java_home else shutil.which('java')):
        yield 'The workstation has no Java 25 or later. Install one, or set JAVA_HOME.'
    for path in (archive['path'] for archive in state.archives().values() if 'url' not in archive):
        if not os.path.isfile(path):
            yield f'The workstation has no file {path}. Give a path that is absolute, or relative to the inventory.'
    if state.authorities() and not state.is_of_cluster():
        owner = state.owner()
        yield (f'{state.directory} belongs to the cluster "{owner["inventory"]}" on {", ".join(owner["machines"])}. Give this cluster'
               f' its own mqcontroller_state_dir. If all machines were replaced, enter one of them in {state.secured}/owner.json.')
    work = state.work.resolve()
    for source in (Path(source).resolve() for source in inventory.common.inventory_sources):
        if source in work.parents and not any(part.startswith('.') for part in work.relative_to(source).parts):
            yield (f'Ansible reads or executes every file in {source}, including the state directory. Move secured, work, bin and'
                   f' prometheus to {State.default(inventory).directory}, and leave mqcontroller_state_dir unset.')


def machine_problems(inventory, state):
    for machine in inventory.machines:
        if machine.found.get('unreachable'):
            yield (f'{machine.name} is unreachable ({machine.found["msg"].strip()}). Start it. If it is lost, put its replacement in its'
                   ' place in the inventory: see "Replace a machine with the playbook" in docs/operations.md.')
        elif machine.found.get('failed'):
            yield f'{machine.name} cannot be inspected ({machine.found["msg"].strip()}). Check its variables, its Python and sudo.'
        yield from (f'{machine.name}: {problem}' for problem in machine.found.get('problems', []))
        for service in machine.services.values():
            if service.found.get('has_store') and not service.installed and not state.opened_groups.exists():
                yield (f'{machine.name}: {service.directory} has a store that this cluster did not write. Move it away, or choose'
                       f' another mqcontroller_{"second_broker" if service.name == SECOND_BROKER else service.kind}_dir.')


def authority_problems(inventory, state):
    own = state.authorities()
    foreign = [(machine.name, path) for machine in inventory.machines
               for path, found in sorted(machine.found.get('authorities', {}).items()) if own.isdisjoint(found)]
    if foreign and not own:
        yield (f'{", ".join(sorted(dict(foreign)))} already have a CA, but {state.secured} is missing. Restore that directory from'
               ' your backup or a colleague, or set mqcontroller_state_dir to the directory that has it.')
    else:
        for name, path in foreign:
            yield (f'{name}: {path} is not the CA of {state.secured}. Restore this cluster\'s directory there. If the machine has the'
                   ' wrong CA instead, stop the service and delete that file.')


def controller_problems(inventory, state):
    if inventory.common.restore:
        yield from restore_problems(inventory)
        return
    if inventory.installed_tokens() - {inventory.token()}:
        yield (f'The controllers\' stores need the {TOKEN} {sorted(inventory.installed_tokens())}, but would get "{inventory.token()}".'
               ' Correct mqcontroller_controller_settings, or finish "Restore the controllers" in docs/operations.md.')
    peers = ';'.join(service.installed.get('controllerDLegerPeers', '') for service in inventory.controllers
                     if service.found.get('has_store'))
    for service in inventory.controllers:
        was_member = not peers or service.machine.id in re.findall(r'([^;-]+)-[^;]+', peers)
        if service.found.get('has_store') is False and was_member and state.opened_groups.exists():
            yield (f'{service.machine.name}: The controller {service.machine.id} has no store in {service.directory}. Mount or move it'
                   f' there. If it is lost, choose a new mqcontroller_id, with "mqcontroller_replaces: {service.machine.id}". If most'
                   ' stores are lost, restore the controllers. For a new cluster, move the state directory away.')


def restore_problems(inventory):
    snapshot = inventory.path(inventory.common.restore)
    result = attempt(inventory.home / 'bin/mqctl', 'snapshot', 'status', snapshot, '-o', 'json')
    status = json.loads(result.stdout or '{}')
    if result.returncode:
        yield f'mqcontroller_restore is unusable ({status.get("message", result.stderr.strip())}). Name an intact snapshot.'
    if not inventory.common.controller_settings.get(TOKEN) or status.get('cluster', '').endswith(f'/{inventory.token()}'):
        yield f'A restore needs a {TOKEN} that this cluster has never had. Add it to mqcontroller_controller_settings.'
    for service in inventory.controllers:
        if service.found.get('running') and service.installed.get(TOKEN) != inventory.token():
            yield f'{service.machine.name}: A restore replaces the store of this controller. Run "systemctl stop mqcontroller" first.'


def durability_problems(inventory):
    key = 'minInSyncReplicas'
    for group in inventory.groups:
        replicas = inventory.replicas(group)
        before = max(int(broker.installed.get(key, 1)) for broker in replicas)
        if len(replicas) < 3 and before > 1 and any(key not in broker.settings for broker in replicas):
            yield (f'{group} has fewer than three replicas in the inventory, which would lower its {key} from {before} to 1. Add a'
                   f' replica, or set {key} in mqcontroller_broker_settings.')
