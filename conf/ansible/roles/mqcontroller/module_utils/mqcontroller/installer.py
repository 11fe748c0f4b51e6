"""Compares a machine with its plan, and applies the plan. Each step reads the machine again, so that any step can be repeated."""
import glob
import os
import shutil
import tempfile
import time
from pathlib import Path

from .inspection import has_store
from .inventory import ETC, KERNEL_SETTINGS, RELEASES, REPLICATION_TLS, TOKEN, Service
from .process import Process
from .system import Failure, attempt, digest, parse_settings, read, remove, run, unpack, wait, write

SNAPSHOT = '/opt/.mqcontroller.snapshot'
SYSTEMD_SYSCTL = ('/usr/lib/systemd/systemd-sysctl', '/lib/systemd/systemd-sysctl')


def upload_of(release):
    return f'/opt/.{os.path.basename(release)}.archive'


def differs(file):
    path = Path(file['path'])
    try:
        found = (digest(read(path)), path.stat().st_mode & 0o777, path.owner(), path.group())
    except (FileNotFoundError, KeyError):
        return True
    return found != (file['digest'], file['mode'], file['owner'], file['group'])


class Installer:
    def __init__(self, machine, plan, contents):
        self.machine = machine
        self.plan = plan
        self.contents = contents

    def compare(self):
        missing = self._missing_releases()
        uploads = {archive: upload_of(release) for release, archive in missing.items()}
        changes = [f'install {name}' for name in self.plan['packages'] + list(missing)]
        changes += [f'link {link}' for link in self._wrong_links()]
        changes += [f'write {file["path"]}' for file in self.plan['files'] if differs(file)]
        for name, service in self.machine.services.items():
            process = Process(service)
            if self._restores(service):
                uploads[self.plan['snapshot']] = SNAPSHOT
                changes.append(f'restore the store of {service.unit}')
            if not process.runs(self.plan['digests'][name]) or name in self.plan['interrupted']:
                changes.append(f'{"restart" if process.running else "start"} {service.unit}')
        return {'changes': changes, 'uploads': uploads}

    def prepare(self):
        """Installs what no running process uses."""
        missing, links = self._missing_releases(), self._wrong_links()
        for release in missing:
            unpack(upload_of(release), release)
            remove(upload_of(release))
        brokers = self.machine.services_of('broker')
        for broker in brokers:
            if not Process(broker).runs(self.plan['digests'][broker.name]):
                with tempfile.TemporaryDirectory() as directory:
                    write(f'{directory}/{broker.name}.conf', self.contents[broker.conf], 0o600)
                    self._run('mqbroker', '--check', '-c', f'{directory}/{broker.name}.conf')
                    self._check_replication_tls(broker, f'{directory}/{broker.name}.conf')
        for link, target in links.items():
            remove(link)
            os.symlink(target, link)
        written = self._write(lambda file: not file['kind'])
        if brokers and written:
            apply_kernel_settings()
        # Restored controllers elect among the replicas that they hear first. A broker opens no port until then.
        for broker in brokers:
            if self.plan['snapshot'] and not Process(broker).may_serve():
                self._launch(broker)
        return {'changed': bool(missing or links or written)}

    def _check_replication_tls(self, broker: Service, wanted_conf: str) -> None:
        """Replicas restart one at a time, and one that enforces TLS cannot replicate with one that has none."""
        before, after = (tls_mode(read(conf)) for conf in (broker.conf, wanted_conf))
        if {before, after} == {'off', 'enforcing'} and Process(broker).running and not broker.machine.allow_downtime:
            raise Failure(f'{broker.unit} would go from {REPLICATION_TLS} {before} to {after}, and could not replicate with the other'
                          ' brokers of its group. No service was restarted.',
                          f'First run the playbook with "{REPLICATION_TLS}: permissive" in mqcontroller_broker_settings.')

    def start(self, kind: str) -> dict:
        results = [self._start(service) for service in self.machine.services_of(kind)]
        return {'changed': any(changed for changed, _ in results),
                'outdated': [self.machine.name] if any(outdated for _, outdated in results) else []}

    def _start(self, service):
        """Starts a service that serves no client. One that does, with other files than the plan's, is reported as outdated."""
        process = Process(service)
        outdated = service.name in self.plan['interrupted']
        if process.runs(self.plan['digests'][service.name]):
            changed = self._write(lambda file: file['kind'] == service.name)
            self._await_port(service)
        elif process.may_serve():
            changed = self._write(lambda file: file['kind'] == service.name and file['live'])
            outdated = True
        else:
            self._launch(service)
            self._await_port(service)
            changed = True
        for unit in [service.unit] + (['mqcontroller-backup.timer'] if service.kind == 'controller' else []):
            if any(attempt('systemctl', question, unit).returncode for question in ('is-enabled', 'is-active')):
                run('systemctl', 'enable', '--now', unit)
                changed = True
        return changed, outdated

    def restart(self, kind: str) -> dict:
        """A roll drains a whole machine, and waits until all its brokers have restarted."""
        for service in self.machine.services_of(kind):
            self._launch(service)
            self._await_port(service)
        return {'changed': True}

    def verify(self):
        self.plan['interrupted'] = []
        changes = self.compare()['changes']
        if changes:
            raise Failure(f'The machine still differs from the inventory; it needs: {", ".join(changes)}.',
                          'Check its journal, and whether another override of the unit sets ExecStart. Then repeat the run.')
        return {}

    def _missing_releases(self):
        return {release: archive for release, archive in self.plan['archives'].items() if not os.path.isdir(release)}

    def _wrong_links(self):
        """The manual and the backup use these paths. Another installation of RocketMQ keeps its path."""
        def is_free(link):
            return link == '/opt/mqcontroller' or not os.path.lexists(link) or os.path.islink(link) and RELEASES in os.readlink(link)

        links = {f'/opt/{name}': release for name, release in self.plan['releases'].items()}
        return {link: target for link, target in links.items() if is_free(link) and os.path.realpath(link) != os.path.realpath(target)}

    def _run(self, program, *arguments):
        releases = self.plan['releases']
        return run(f'{releases["mqcontroller"]}/bin/{program}', *arguments,
                   JAVA_HOME=self.plan['java_home'], ROCKETMQ_HOME=releases.get('rocketmq', ''), MQCTL_CACHE='none')

    def _write(self, selected):
        files = [file for file in self.plan['files'] if selected(file) and differs(file)]
        for file in files:
            write(file['path'], self.contents[file['path']], file['mode'], file['owner'], file['group'])
        if any('/systemd/' in file['path'] for file in files):
            run('systemctl', 'daemon-reload')
        return bool(files)

    def _restores(self, service):
        if service.kind != 'controller' or not self.plan['snapshot']:
            return False
        return (parse_settings(read(service.conf)).get(TOKEN) != str(service.settings[TOKEN])
                or not os.path.isdir(service.settings['controllerStorePath'] + '/raft'))

    def _launch(self, service):
        if attempt('id', service.user).returncode:
            group = ['--user-group'] if attempt('getent', 'group', service.user).returncode else ['--gid', service.user]
            run('useradd', '--system', *group, '--no-create-home', '--shell', '/usr/sbin/nologin', service.user,
                PATH=os.environ['PATH'] + ':/usr/sbin')
        for directory, mode in ((f'{ETC}/{service.holder}', 0o700), *((path, 0o755) for path in service.directories())):
            os.makedirs(directory, mode, exist_ok=True)
            shutil.chown(directory, service.user, service.user)
        os.chmod(ETC, 0o755)
        restores = self._restores(service)
        if restores:
            attempt('systemctl', 'stop', service.unit)
            set_aside(service.settings['controllerStorePath'])
        # A restart in between must not give an agent up to 0.7.0 a file that relies on the defaults of a later one.
        late = service.conf if service.kind == 'broker' and 'allAckInSyncStateSet' not in parse_settings(self.contents[service.conf]) else ''
        self._write(lambda file: file['kind'] == service.name and file['path'] != late)
        if restores:
            self._run('mqctl', 'snapshot', 'restore', SNAPSHOT, '-c', service.conf)
            remove(SNAPSHOT)
        # An interrupted run may have written the unit without loading it.
        run('systemctl', 'daemon-reload')
        self._write(lambda file: file['path'] == late)
        attempt('systemctl', 'reset-failed', service.unit)
        if attempt('systemctl', 'restart', service.unit).returncode:
            raise failed_start(service)

    def _await_port(self, service):
        first = Process(service).pid

        def obstacles():
            process = Process(service)
            if not process.running or process.pid != first:
                raise failed_start(service)
            if service.port not in process.ports():
                yield f'{service.unit} does not listen on port {service.port}. See "journalctl -u {service.unit}".'

        wait(obstacles, self.machine.wait_seconds, interval=1)


def tls_mode(conf: str) -> str:
    """YAML turns an unquoted "off" into false."""
    mode = parse_settings(conf).get(REPLICATION_TLS, 'permissive').lower()
    return 'off' if mode in ('disabled', 'false') else mode


def apply_kernel_settings() -> None:
    """A restart of systemd's unit would apply every file of the machine, and revert what was set at run time."""
    # A container may not change them.
    if not any(os.statvfs(f'/proc/sys/{part}').f_flag & os.ST_RDONLY for part in ('net', 'vm')):
        run(next(filter(os.path.exists, SYSTEMD_SYSCTL)), KERNEL_SETTINGS)


def set_aside(store):
    if has_store(store):
        aside = tempfile.mkdtemp(prefix=time.strftime('set-aside-%Y%m%d-'), dir=store)
        for path in glob.glob(f'{glob.escape(store)}/raft*'):
            shutil.move(path, aside)


def failed_start(service):
    journal = attempt('journalctl', '--unit', service.unit, '--lines=15', '--output=cat').stdout
    return Failure(f'{service.unit} does not start on {service.machine.name}. Correct or revert the change, and repeat the run.'
                   ' Its journal ends with:', *journal.splitlines())
