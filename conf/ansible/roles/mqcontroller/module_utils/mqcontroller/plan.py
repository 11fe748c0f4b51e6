"""Has "mqctl security update" write the secrets and each machine's directory.

A machine's plan names its releases, and may appear in Ansible's output. The contents of its directory travel separately.
"""
import hashlib
import json
import os
import shutil
import tempfile
from pathlib import Path

from .inputs import Inputs, recommended_settings
from .inventory import REPLICATION_TLS, Inventory, Service
from .state import State
from .system import Failure, attempt, encode, parse_settings, read, write
from .tools import write_tools


def plan(inventory: Inventory, state: State, preview: bool, run_scratch: str) -> dict:
    for machine in inventory.machines:
        if machine.found.get('java_home') is None and not preview:
            raise Failure(f'{machine.name} still has no Java 25 or later. Correct mqcontroller_packages or mqcontroller_java_home.')
    archives = {name: archive['path'] for name, archive in state.archives().items()}
    releases = {name: f'{name}-{archive_id(path)}' for name, path in archives.items()}
    inputs = Inputs(inventory, recommended_settings(inventory, archives['mqcontroller']))
    with tempfile.TemporaryDirectory(dir=run_scratch if preview else state.work) as scratch:
        # A preview works on a copy, and a new directory appears only when it is complete.
        secured = Path(scratch, 'secured') if preview or not state.secured.exists() else state.secured
        if preview and state.secured.exists():
            shutil.copytree(state.secured, secured)
        changed = generate(inputs, Path(scratch), secured)
        directories = {machine.name: read_tree(secured / 'machines' / machine.address) for machine in inventory.machines}
        if not preview and secured != state.secured:
            shutil.move(secured, state.secured)
    for broker in inventory.brokers:
        check_replication_tls(broker, parse_settings(directories[broker.machine.name][f'files/{broker.name}.conf']))
    machines = {}
    for machine in inventory.machines:
        contents = f'{run_scratch}/machines/{machine.name}'
        write(contents, encode(directories[machine.name]), 0o600)
        machines[machine.name] = {
            'packages': machine.found['packages'],
            'archives': {release: archives[name] for name, release in releases.items()
                         if name == 'mqcontroller' or set(machine.services) != {'controller'}},
            'contents': contents,
            'interrupted': [service.unit for service in machine.services.values() if state.is_interrupted(service)],
            'snapshot': inventory.common.restore and str(inventory.path(inventory.common.restore)),
        }
    if not preview:
        changed |= state.record_owner()
        changed |= write_tools(inventory, state, archives['rocketmq'], state.work / releases['rocketmq'])
    return {'changed': changed, 'machines': machines, 'warnings': inputs.warnings()}


def archive_id(path: str) -> str:
    """The machines' script names a release in the same way."""
    return hashlib.sha256(Path(path).read_bytes()).hexdigest()[:12] if os.path.exists(path) else 'not-downloaded'


def generate(inputs: Inputs, scratch: Path, secured: Path) -> bool:
    common = inputs.inventory.common
    write(scratch / 'controller.conf', inputs.controller_conf())
    write(scratch / 'broker.conf', inputs.broker_conf())
    write(scratch / 'machines', inputs.machines())
    options = [f'--operator={name}' for name in common.operators] + (['--renew'] if common.renew_certificates else [])
    # Without either option, mqctl requires TLS in a new directory, and keeps the mode of an existing one.
    if common.require_tls != '':
        options.append('--require-tls' if common.require_tls else '--no-require-tls')
    result = attempt(inputs.inventory.home / 'bin/mqctl', 'security', 'update', '-o', 'json', '-c', scratch / 'controller.conf',
                     '--broker', scratch / 'broker.conf', '--machines', scratch / 'machines', '--out', secured,
                     '--days', common.certificate_days, *options)
    if result.returncode:
        raise Failure('The files of the machines cannot be generated from the inventory:', *result.stderr.splitlines())
    return bool(json.loads(result.stdout)['changed'])


def read_tree(directory: Path) -> 'dict[str, str]':
    return {str(path.relative_to(directory)): read(path) for path in directory.rglob('*') if path.is_file()}


def check_replication_tls(broker: Service, wanted: dict) -> None:
    """Replicas restart one at a time, and one that enforces TLS cannot replicate with one that has none."""
    before, after = tls_mode(broker.installed), tls_mode(wanted)
    if {before, after} == {'off', 'enforcing'} and broker.found['running'] and not broker.machine.allow_downtime:
        raise Failure(f'{broker.unit} on {broker.machine.name} would go from {REPLICATION_TLS} {before} to {after}, and could not'
                      ' replicate with the other brokers of its group. No service was restarted.',
                      f'First run the playbook with "{REPLICATION_TLS}: permissive" in mqcontroller_broker_settings.')


def tls_mode(settings: dict) -> str:
    """YAML turns an unquoted "off" into false."""
    mode = settings.get(REPLICATION_TLS, 'permissive').lower()
    return 'off' if mode in ('disabled', 'false') else mode
