"""Finds and keeps a cluster's state directory on the workstation."""
import fcntl
import json
import os
import re
import subprocess
from urllib.parse import urlsplit

from .system import Failure, digest, fingerprints, parse_settings, read, wait, write


class State:
    def __init__(self, inventory, directory):
        self.inventory = inventory
        self.directory = directory
        self.secured = directory / 'secured'
        self.work = directory / 'work'
        self.operator = self.secured / f'operator-{inventory.common.operators[0]}'
        self.ca = self.operator / 'ca.pem'
        # Has the process id of the run that holds the lock.
        self.run_file = self.work / 'run'
        # Exists once a run has completed.
        self.opened_groups = self.secured / 'opened-groups'

    @classmethod
    def default(cls, inventory):
        """Ansible's scan of an inventory directory skips hidden names."""
        return cls(inventory, inventory.path('.mqcontroller') / inventory.file.stem)

    @classmethod
    def find(cls, inventory):
        if inventory.common.state_dir:
            return cls(inventory, inventory.path(inventory.common.state_dir))
        default, beside = cls.default(inventory), cls(inventory, inventory.file.parent)
        if not default.authorities() and beside.is_of_cluster() and beside.owner()['inventory'] == inventory.file.stem:
            return beside
        return default

    def authorities(self):
        """Reads the holders' copies, because the directory of the CA may be kept offline."""
        return {authority for path in self.secured.glob('*/ca.pem') for authority in fingerprints(path)}

    def owner(self):
        """A directory of 0.5.0 has no record, but its controllers' files name their machines."""
        record = read(self.secured / 'owner.json')
        peers = ';'.join(parse_settings(read(path)).get('controllerDLegerPeers', '') for path in self.secured.glob('*/controller.conf'))
        return json.loads(record) if record else {
            'inventory': self.inventory.file.stem, 'machines': sorted(set(re.findall(r'[^;-]+-([^;]+):\d+', peers)))}

    def record_owner(self):
        owner = {'inventory': self.inventory.file.stem, 'machines': [machine.address for machine in self.inventory.machines]}
        write(self.secured / '.gitignore', '*\n')
        return write(self.secured / 'owner.json', json.dumps(owner, indent=2) + '\n')

    def is_of_cluster(self):
        """Machines that have all changed their addresses are recognized by their CA."""
        owner, authorities = self.owner(), self.authorities()
        return any(machine.address in owner['machines']
                   or owner['inventory'] == self.inventory.file.stem
                   and any(map(authorities.intersection, machine.found.get('authorities', {}).values()))
                   for machine in self.inventory.machines)

    def archives(self):
        """Returns for each product where its archive is on the workstation, and the URL if it is downloaded."""
        common = self.inventory.common
        archives = {}
        for name, source, checksum in (('mqcontroller', common.archive, common.archive_checksum),
                                       ('rocketmq', common.rocketmq_archive, common.rocketmq_archive_checksum)):
            url = urlsplit(source)
            if url.scheme in ('http', 'https', 'ftp'):
                path = self.work / f'{digest(source)[:12]}-{os.path.basename(url.path)}'
                archives[name] = {'path': str(path), 'url': source, 'checksum': checksum}
            else:
                archives[name] = {'path': str(self.inventory.path(source))}
        return archives

    def progress_file(self, kind):
        return self.work / f'roll-{kind}'

    def is_interrupted(self, service):
        """Whether "mqctl roll" stopped at this service, which may still be drained."""
        progress = dict(re.findall(r'(?m)^([^#].*)=(.*)$', read(self.progress_file(service.kind)).replace('\\', '')))
        return progress.get(service.machine.id if service.kind == 'controller' else service.host.lower(), 'done') != 'done'

    def claim(self, pid: int) -> dict:
        """Creates the directory, and locks it until that process has exited, however that happens."""
        self.work.mkdir(0o700, parents=True, exist_ok=True)
        write(self.work / '.gitignore', '*\n')
        # Any other directory may also hold the operator's own files.
        if self.directory == State.default(self.inventory).directory:
            write(self.directory / '.gitignore', '*\n')
        with open(self.work / 'lock', 'wb') as lock:
            def obstacles():
                try:
                    fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                except BlockingIOError:
                    yield f'Another run of the playbook is using {self.directory}. Wait until it has finished.'

            try:
                wait(obstacles, 3, interval=0.5)
            except Failure as failure:
                raise Failure(failure.args[0]) from failure
            write(self.run_file, str(pid))
            subprocess.Popen(['sh', '-c', 'while kill -0 "$0"; do sleep 1; done', str(pid)], start_new_session=True,
                             stdin=subprocess.DEVNULL, stdout=lock, stderr=subprocess.DEVNULL)
        return {}
