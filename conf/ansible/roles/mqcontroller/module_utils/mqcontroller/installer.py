"""Runs the script that "mqctl security" writes for a machine. The script reads the machine each time, so any step can be repeated."""
import os
import tempfile

from .inventory import RELEASES, Machine, Service
from .system import Failure, attempt, remove, write

SNAPSHOT = '/opt/.mqcontroller.snapshot'
# The machine's directory has secrets, and this place is not on a disk.
SCRATCH = '/run'
# The inventory decides which machine this is, and the playbook's own checks have judged its stores.
OPTIONS = ('--any-address', '--adopt-store')


def upload_of(release: str) -> str:
    return f'/opt/.{release}.archive'


def only(services: 'list[Service]') -> 'list[str]':
    return [word for service in services for word in ('--only', service.unit)]


class Installer:
    def __init__(self, machine: Machine, plan: dict, contents: 'dict[str, str]'):
        self.machine = machine
        self.plan = plan
        self.contents = contents
        self.wait = ['--wait', f'{machine.wait_seconds:.0f}']

    def compare(self) -> dict:
        uploads = {self.plan['archives'][release]: upload_of(release) for release in self._missing_releases()}
        if self.plan['packages']:
            # Only a preview gets here. The script rejects a machine without Java.
            changes = [f'install {name}' for name in self.plan['packages'] + self._missing_releases()]
            changes += [f'start {service.unit}' for service in self.machine.services.values()]
        else:
            changes = [line.replace('outdated ', 'restart ', 1) for line in self._install('--dry-run')]
        changes += [f'restart {unit}' for unit in self.plan['interrupted'] if not {f'start {unit}', f'restart {unit}'} & set(changes)]
        if 'restore mqcontroller' in changes:
            uploads[self.plan['snapshot']] = SNAPSHOT
        return {'changes': changes, 'uploads': uploads}

    def prepare(self) -> dict:
        """Installs what no running process uses, and checks the brokers' settings with it."""
        missing = self._missing_releases()
        changes = self._install('--only', 'software', uploaded=missing)
        for release in missing:
            remove(upload_of(release))
        brokers = self.machine.services_of('broker')
        # Restored controllers elect among the replicas that they hear first. A broker opens no port until then.
        if self.plan['snapshot'] and brokers:
            changes += self._install(*only(brokers), '--restart-idle', '--wait', '0')
        return self._result(changes)

    def start(self, kind: str) -> dict:
        """Starts the services that serve no client. One that does, with other files than the plan's, is reported as outdated."""
        services = self.machine.services_of(kind)
        changes = self._install(*only(services), '--restart-idle', *self.wait)
        if kind == 'controller':
            remove(SNAPSHOT)
        outdated = any(f'outdated {service.unit}' in changes or service.unit in self.plan['interrupted'] for service in services)
        return {**self._result(changes), 'outdated': [self.machine.name] if outdated else []}

    def restart(self, kind: str) -> dict:
        """A roll drains a whole machine, and waits until all its brokers have restarted."""
        return self._result(self._install(*only(self.machine.services_of(kind)), '--restart', *self.wait))

    def verify(self) -> dict:
        changes = self._install('--dry-run')
        if changes:
            raise Failure(f'The machine still differs from the inventory: {", ".join(changes)}.',
                          'Check its journal, and whether another override of the unit sets ExecStart. Then repeat the run.')
        return {}

    @staticmethod
    def _result(changes: 'list[str]') -> dict:
        return {'changed': any(not line.startswith('outdated ') for line in changes), 'changes': changes}

    def _missing_releases(self) -> 'list[str]':
        return [release for release in self.plan['archives'] if not os.path.isdir(f'{RELEASES}/{release}')]

    def _install(self, *options: str, uploaded: 'list[str]' = ()) -> 'list[str]':
        """Returns the script's lines, one for each change."""
        releases = [word for release in self.plan['archives'] if release not in uploaded for word in ('--release', release)]
        # Each step checks the whole machine, whose controller store is only acceptable if it is going to be restored.
        restore = ['--restore', SNAPSHOT] if self.plan['snapshot'] else []
        with tempfile.TemporaryDirectory(prefix='mqcontroller-', dir=SCRATCH) as directory:
            for name, text in self.contents.items():
                write(f'{directory}/{name}', text, 0o600)
            result = attempt('bash', f'{directory}/install', *OPTIONS, *releases, *restore, *options, *map(upload_of, uploaded))
        if result.returncode:
            raise Failure(*result.stderr.splitlines(), f'Fix that on {self.machine.name} or in the inventory, and repeat the run.')
        return result.stdout.splitlines()
