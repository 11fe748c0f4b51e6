"""Generates the secrets, and renders the files of the machines and the workstation.

A machine's plan names its files with their digests, and may appear in Ansible's output. The contents travel separately.
"""
import hashlib
import json
import os
import re
import shutil
import tempfile
from pathlib import Path
from shlex import quote

from .inventory import ETC, HEADER, KERNEL_SETTINGS, RELEASES, REPLICATION_TLS, TOKEN, UNITS, Inventory
from .process import STARTED_WITH
from .system import Failure, digest, encode, format_settings, format_value, parse_settings, read, read_packed, run, unpack, write

# A running broker follows the controllers' membership, so this line needs no restart.
FOLLOWED_LINE = '^controllerAddr='
RECOMMENDED = 'conf/broker-safe.conf'


def plan(inventory, state, preview):
    for machine in inventory.machines:
        if machine.found.get('java_home') is None and not preview:
            raise Failure(f'{machine.name} still has no Java 25 or later. Correct mqcontroller_packages or mqcontroller_java_home.')
    archives = {name: archive['path'] for name, archive in state.archives().items()}
    # A service runs from the directories of its releases, so that a new release changes nothing under a running process.
    releases = {name: f'{RELEASES}/{name}-{archive_id(path)}' for name, path in archives.items()}
    recommended = recommended_settings(inventory, archives['mqcontroller'])
    with tempfile.TemporaryDirectory(dir=state.work if state.work.is_dir() else None) as scratch:
        # A preview works on a copy, and a new directory appears only when it is complete.
        secured = Path(scratch, 'secured') if preview or not state.secured.exists() else state.secured
        if preview and state.secured.exists():
            shutil.copytree(state.secured, secured)
        changed = generate_secrets(inventory, Path(scratch), secured)
        renderers = [Renderer(inventory, machine, secured, releases, recommended) for machine in inventory.machines]
        if not preview and secured != state.secured:
            shutil.move(secured, state.secured)
    machines = {}
    for renderer in renderers:
        machine = renderer.machine
        needed = {name: path for name, path in releases.items() if name == 'mqcontroller' or set(machine.services) != {'controller'}}
        contents = state.work / 'machines' / machine.name
        if not preview:
            write(contents, encode(renderer.contents), 0o600)
        machines[machine.name] = {
            'packages': machine.found['packages'],
            'java_home': renderer.java_home,
            'releases': needed,
            'archives': {path: archives[name] for name, path in needed.items()},
            'files': renderer.files,
            'contents': str(contents),
            'digests': renderer.digests,
            'interrupted': [name for name, service in machine.services.items() if state.is_interrupted(service)],
            'snapshot': inventory.common.restore and str(inventory.path(inventory.common.restore)),
        }
    if not preview:
        changed |= state.record_owner()
        changed |= write_tools(inventory, state, archives['rocketmq'], state.work / os.path.basename(releases['rocketmq']))
    return {'changed': changed, 'machines': machines, 'warnings': sorted({text for renderer in renderers for text in renderer.warnings})}


def archive_id(path):
    return hashlib.sha256(Path(path).read_bytes()).hexdigest()[:12] if os.path.exists(path) else 'not-downloaded'


def recommended_settings(inventory: Inventory, archive: str) -> dict:
    """They come from the release that the machines run, because an older agent needs keys that are a newer one's defaults."""
    # A preview downloads nothing.
    return parse_settings(read_packed(archive, RECOMMENDED) if os.path.exists(archive) else read(inventory.home / RECOMMENDED))


def generate_secrets(inventory, scratch, secured):
    common = inventory.common
    controllers = {service.machine.id: service for service in inventory.controllers}
    settings = {
        **inventory.controllers[0].identity,
        'controllerDLegerPeers': ';'.join(f'{name}-{service.endpoint}' for name, service in controllers.items()),
        'controllerZones': ';'.join(f'{name}:{service.machine.zone}' for name, service in controllers.items() if service.machine.zone),
        'controllerStorePath': '/var/lib/mqcontroller',
        **common.controller_settings,
        TOKEN: inventory.token(),
    }
    write(scratch / 'controller.conf', format_settings({key: value for key, value in settings.items() if value != ''}))
    options = [f'--operator={name}' for name in common.operators]
    # Without either option, mqctl requires TLS in a new directory, and keeps the mode of an existing one.
    if common.require_tls != '':
        options.append('--require-tls' if common.require_tls else '--no-require-tls')
    for broker in (inventory.replicas(group)[0] for group in inventory.groups):
        write(scratch / broker.holder, format_settings(broker.identity))
        options.append(f'--broker={scratch / broker.holder}')
    report = run(inventory.home / 'bin/mqctl', 'security', 'update', '-o', 'json', '-c', scratch / 'controller.conf', '--out', secured,
                 '--install-dir', ETC, '--days', common.certificate_days, *options)
    return bool(json.loads(report)['changed'])


def revoke_others(users, operators):
    """Rewrites a user file so that the controllers reject the secret and the certificate of every other operator."""
    return re.sub(r'(?m)^([^#\s]\S*)[ \t]+operator[ \t].*',
                  lambda line: line[0] if line[1] in map(str, operators) else f'#!revoked {line[1]}', users)


def environment_line(name, value):
    return f'Environment={json.dumps(f"{name}={value}".replace("%", "%%"), ensure_ascii=False)}\n' if value else ''


class Renderer:
    """Renders the files of one machine, and the digest with which each of its services must be running."""

    def __init__(self, inventory, machine, secured, releases, recommended):
        self.inventory = inventory
        self.machine = machine
        self.secured = secured
        self.releases = releases
        self.recommended = recommended
        self.java_home = machine.found['java_home'] or ''
        self.files, self.contents, self.digests, self.warnings = [], {}, {}, []
        java = f'export JAVA_HOME={quote(self.java_home)}\n' if self.java_home else ''
        self._add('', '/usr/local/bin/mqctl', f'#!/bin/sh\n{HEADER}.\n{java}exec /opt/mqcontroller/bin/mqctl "$@"\n', 0o755)
        if 'broker' in machine.services:
            self._add('', KERNEL_SETTINGS, f"{HEADER}, for RocketMQ's broker.\n{format_settings(machine.kernel_settings)}")
        for service in machine.services.values():
            self._add_service(service)

    def _add(self, kind, path, text, mode=0o644, owner='root', group='root', live=False):
        """A live file takes effect without a restart."""
        self.files.append({'kind': kind, 'path': path, 'digest': digest(text), 'mode': mode, 'owner': owner, 'group': group, 'live': live})
        self.contents[path] = text

    def _generated(self, service, name):
        return (self.secured / service.holder / name).read_text(encoding='utf-8')

    def _add_service(self, service):
        kind, user = service.name, service.user
        self._add(kind, service.conf, f'{HEADER}.\n' + getattr(self, f'_{service.kind}_conf')(service), 0o640, group=user)
        for name in ('cert.pem', 'key.pem', 'ca.pem', 'tls.properties'):
            self._add(kind, f'{ETC}/{service.holder}/{name}', self._generated(service, name), 0o600, user, user)
        if kind == 'controller':
            users = revoke_others(self._generated(service, 'users'), self.machine.operators)
            self._add(kind, f'{ETC}/{service.holder}/users', users, 0o600, user, user, live=True)
            for name in ('mqcontroller-backup.service', 'mqcontroller-backup.timer'):
                self._add(kind, f'{UNITS}/{name}', read(self.inventory.home / 'conf/systemd' / name), live=True)
            self._add(kind, f'{UNITS}/mqcontroller-backup.service.d/ansible.conf',
                      f'{HEADER}.\n[Service]\n' + environment_line('JAVA_HOME', self.java_home), live=True)
        else:
            self._add(kind, f'{ETC}/{kind}.env', self._generated(service, f'{service.kind}.env'), 0o640, group=user)
        unit = read(self.inventory.home / f'conf/systemd/{service.program}.service')
        unit = unit.replace(f'{ETC}/{service.kind}.', f'{ETC}/{service.name}.')
        self._add(kind, f'{UNITS}/{service.unit}.service', unit)
        self._add_override(service, unit)

    def _add_override(self, service, unit):
        directories = ' '.join(service.directories())
        text = (f'{HEADER}.\n[Unit]\nRequiresMountsFor={directories}\n\n[Service]\nStateDirectory=\n'
                f'ReadWritePaths={directories}\n{self._environment(service)}')
        command = f'{self.releases["mqcontroller"]}/bin/{service.program} -c {service.conf}'
        # systemd runs the unit that it has loaded, which may be older than the files.
        loaded = digest(unit + text + command)[:12]
        paths = [file['path'] for file in self.files if file['kind'] == service.name and not file['live']] + [service.override]
        self._add(service.name, service.override,
                  f'{text}# The process carries the digest of the files with which it started. The playbook restarts it if that differs.\n'
                  f"ExecStart=\nExecStart=/bin/sh -c 'export {STARTED_WITH}={loaded}-$$(cat \\\n    " + ' \\\n    '.join(paths)
                  + f" \\\n    | grep -av {FOLLOWED_LINE} | sha256sum | cut -c-64); \\\n    exec {command}'\n")
        started = re.sub(f'(?m){FOLLOWED_LINE}.*\n', '', ''.join(self.contents[path] for path in paths))
        self.digests[service.name] = f'{loaded}-{digest(started)}'

    def _environment(self, service):
        text = environment_line('JAVA_HOME', self.java_home)
        options = getattr(self.machine, f'{service.kind}_java_opts') or ''
        if service.kind != 'controller':
            text += environment_line('ROCKETMQ_HOME', self.releases['rocketmq'])
            options = f'-Duser.home={service.directory} {options}'
        return text + environment_line('JAVA_OPTS', options.strip())

    def _controller_conf(self, service):
        text = self._generated(service, 'controller.conf').replace(
            'controllerStorePath=/var/lib/mqcontroller\n', f'controllerStorePath={service.directory}\n')
        # A controller that once joined the cluster is a founder of the restored one.
        key = 'controllerInitialClusterState'
        founder = service.installed.get('controllerDLegerSelfId') == self.machine.id and key not in service.installed
        return text.replace(f'{key}=existing\n', '') if founder or self.machine.restore else text

    def _namesrv_conf(self, service):
        return format_settings(service.settings)

    def _broker_conf(self, service):
        settings = {**self.recommended, 'namesrvAddr': self.inventory.namesrv_addr}
        if self.machine.fail_unconfirmed_sends != '':
            settings['failUnconfirmedSends'] = self.machine.fail_unconfirmed_sends
        # It must match the producers' own timeout, which only the inventory can state.
        settings.pop('producerTimeoutMillis', None)
        # Releases up to 0.7.0 state the minimum of three replicas.
        if 'minInSyncReplicas' in settings and len(self.inventory.replicas(service.group)) < 3:
            settings['minInSyncReplicas'] = 1
        settings.update(service.settings)
        generated = self._generated(service, 'broker.conf')
        if REPLICATION_TLS in service.settings:
            generated = re.sub(f'(?m)^{REPLICATION_TLS}=.*\n', '', generated)
        for key, value in parse_settings(generated).items():
            settings.pop(key, None)
            if key in service.settings and format_value(service.settings[key]) != value:
                self.warnings.append(f'The playbook generates {key}, and ignores it in mqcontroller_broker_settings.')
        return format_settings(settings) + generated


def write_tools(inventory, state, archive, rocketmq):
    """Writes mqctl, mqadmin and the job of Prometheus for this cluster, and returns whether they have changed."""
    if not rocketmq.is_dir():
        unpack(archive, rocketmq)
    tls = state.work / 'operator-tls.properties'
    changed = [
        write(state.directory / 'bin/mqctl', f'''#!/bin/sh
{HEADER}. Runs mqctl as this cluster's operator.
unset MQCTL_ENDPOINTS MQCTL_CONTEXT
MQCTL_CONTEXTS={quote(str(state.work / 'contexts'))} exec {quote(str(inventory.home / 'bin/mqctl'))} "$@"
''', 0o755),
        write(state.directory / 'bin/mqadmin', f'''#!/bin/sh
{HEADER}. Runs mqadmin as this cluster's administrator.
export JAVA_HOME="${{JAVA_HOME:-/usr}}" ROCKETMQ_HOME={quote(str(rocketmq))} NAMESRV_ADDR={quote(inventory.namesrv_addr)}
export JAVA_OPT={quote(f'-Dtls.enable=true -Dtls.config.file={tls}')}
JAVA_OPT="$JAVA_OPT -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
exec sh "$ROCKETMQ_HOME/bin/mqadmin" "$@"
''', 0o755),
        write(tls, read(state.operator / 'tls.properties').replace(f'{ETC}/', f'{state.secured}/')),
        write(rocketmq / 'conf/tools.yml', read(state.operator / 'tools.yml'), 0o600),
        write(state.directory / 'prometheus/prometheus.yml', f'''\
{HEADER}. Run Prometheus with this file, or copy the job and its two files into your own configuration.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules.yml]
scrape_configs:
  - job_name: mqcontroller
    scheme: https
    tls_config: {{ca_file: ca.pem}}
    static_configs:
      - targets: {json.dumps(inventory.http_endpoints())}
'''),
        write(state.directory / 'prometheus/ca.pem', read(state.ca)),
        write(state.directory / 'prometheus/rules.yml', read(inventory.home / 'conf/prometheus/rules.yml')),
    ]
    run(state.directory / 'bin/mqctl', 'context', 'add', 'prod',
        '--endpoints=' + ','.join(service.endpoint for service in inventory.controllers),
        *(f'--{name}={state.operator}/{name}.pem' for name in ('ca', 'cert', 'key')))
    return any(changed)
