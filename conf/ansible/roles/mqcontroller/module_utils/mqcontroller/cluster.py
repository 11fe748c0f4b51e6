"""Changes and checks the running cluster, from the workstation."""
import json
import re
import struct
import time
from shlex import quote
from typing import Iterator

from .inputs import Inputs, recommended_settings
from .inventory import ZONES, Service
from .probes import cluster_info, groups_with_master, presented_certificate
from .system import Failure, attempt, fingerprints, read, remove, run, spell, wait, write

# Exit codes of mqctl after which nothing has changed. Their causes often pass, as just after a controller's restart.
UNAVAILABLE, PRECONDITION = 3, 4
RETRY_SECONDS = 60


class Cluster:
    def __init__(self, inventory, state):
        self.inventory = inventory
        self.state = state
        self.owner = read(state.run_file)
        self.seconds = max(machine.wait_seconds for machine in inventory.machines)
        self.wait_option = f'--wait={self.seconds:.0f}s'

    def _mqctl(self, *arguments, accepted=(0,)):
        deadline = time.monotonic() + RETRY_SECONDS
        while True:
            result = attempt(self.state.directory / 'bin/mqctl', '--timeout=30s', *arguments, '-o', 'json', owner=self.owner)
            report = json.loads(result.stdout) if result.stdout.startswith('{') else {'kind': 'Error'}
            if result.returncode in accepted and report['kind'] != 'Error':
                return report
            if result.returncode not in (UNAVAILABLE, PRECONDITION) or time.monotonic() > deadline:
                message = report.get('message', result.stdout + result.stderr)
                raise Failure(f'mqctl {arguments[0]}: ' + message.replace('the command with --resume', 'the run')
                              .replace('--allow-downtime', 'mqcontroller_allow_downtime').replace('--wait', 'mqcontroller_wait_minutes'))
            time.sleep(5)

    def _name(self, group):
        return f'{self.inventory.common.cluster}/{group}'

    def _own(self, report):
        return [group for group in report['groups']
                if group['cluster'] == str(self.inventory.common.cluster) and group['group'] in self.inventory.groups]

    def join_controllers(self):
        members = []

        def leaderless():
            members[:] = self._mqctl('node', 'list')['members']
            if not any(member['leader'] for member in members):
                yield 'The controllers have no leader. See "mqctl status".'

        wait(leaderless, self.seconds)
        parts = {member['id']: member['part'] for member in members}
        joining = [service for service in self.inventory.controllers if parts.get(service.machine.id) != 'voter']
        for service in joining:
            machine = service.machine
            if machine.id not in parts:
                self._mqctl('node', 'add', machine.id, f'--address={service.endpoint}', self.wait_option)
            if parts.get(machine.replaces) == 'voter':
                self._mqctl('node', 'replace', machine.replaces, machine.id, '--yes', self.wait_option)
                del parts[machine.replaces]
            else:
                self._mqctl('node', 'promote', machine.id, self.wait_option)
        others = sorted(set(parts) - {service.machine.id for service in self.inventory.controllers})
        if others:
            raise Failure(*(f'The controller {name} is a member, but not in the inventory. List it, name it in mqcontroller_replaces of'
                            f' a new one, or run "mqctl node remove {name} --yes".' for name in others))
        return {'changed': bool(joining)}

    def _inputs(self) -> Inputs:
        return Inputs(self.inventory, recommended_settings(self.inventory, self.state.archives()['mqcontroller']['path']))

    def announce(self) -> dict:
        """Gives the running services the lists that follow from the machines. Their files have them only for the next start."""
        inputs = self._inputs()
        if inputs.is_old_release:
            return {}
        zones = self._mqctl('config', 'set', ZONES, self.inventory.controller_zones())
        changed = self._set_name_servers(inputs.central_namesrv_addr)
        return {'changed': changed or any(controller['changed'] for controller in zones['controllers'])}

    def _set_name_servers(self, addresses: str) -> bool:
        change = ['config', *(['set', 'namesrvAddr', addresses] if addresses else ['unset', 'namesrvAddr']),
                  '--cluster', str(self.inventory.common.cluster)]
        forecast = self._mqctl(*change, '--dry-run')
        if all(entry.get('before') == entry.get('value') for entry in forecast['changes']):
            return False
        # The inventory decides the name servers, but not that brokers discard settings which restored controllers have lost.
        hazards = [hazard for hazard in forecast['hazards'] if 'namesrvAddr' not in hazard]
        if hazards:
            raise Failure(*hazards, f'To accept that, run "mqctl {" ".join(map(quote, change))} --yes". Then repeat the run.')
        # Exit code 1 says that a broker has not applied the list. It may need its restart, and the last step checks all routes.
        return self._mqctl(*change, *(['--yes'] if forecast['hazards'] else []), accepted=(0, 1))['changed']

    def join_brokers(self):
        replicas = {}

        def live_id(broker):
            return next((replica['id'] for replica in replicas.get(broker.group, [])
                         if replica['address'] == broker.endpoint and replica['alive']), None)

        # A broker that was running may be waiting for its restart, which repairs it or gives it a new port.
        def unregistered():
            replicas.update((group['group'], group['replicas']) for group in self._own(self._mqctl('group', 'list')))
            return [f'The broker {broker.endpoint} has not registered. See "journalctl -u {broker.unit}" there.'
                    for broker in self.inventory.brokers
                    if live_id(broker) is None and (not broker.found['running'] or broker.machine.replaces_broker)]

        wait(unregistered, self.seconds)
        changed, warnings, problems = False, [], []
        for group, replica in ((group, replica) for group in replicas for replica in replicas[group]):
            host = replica['address'].rsplit(':', 1)[0]
            brokers = self.inventory.replicas(group)
            if any(broker.host == host and live_id(broker) in (None, replica['id']) for broker in brokers):
                continue
            heir = next((broker for broker in brokers if broker.machine.replaces_broker == host), None)
            unlisted = f'Replica {replica["id"]} of {group} on {host} is not in the inventory'
            if replica['alive']:
                warnings.append(f'{unlisted}. The playbook neither updates nor stops it.')
            elif heir:
                self._mqctl('group', 'replace', self._name(group), replica['id'], live_id(heir), '--yes', self.wait_option)
                changed = True
            else:
                problems.append(f'{unlisted}, and is down. Give its replacement "mqcontroller_replaces_broker: {host}", or run'
                                f' "mqctl group clean {group} {replica["id"]} --yes".')
        if problems:
            raise Failure(*problems)
        return {'changed': changed, 'warnings': warnings}

    def roll(self, kind, outdated, restarted):
        """Waits for the machines that were restarted last, and releases the next ones, if there are any."""
        services = [service for service in self.inventory.services(kind) if service.machine.name in outdated]
        if kind == 'namesrv':
            released = self._next_name_server([service for service in services if service.machine.name not in restarted])
        else:
            released = self._next_of_roll(kind, services, resume=bool(restarted))
        names = sorted({service.machine.name for service in released})
        return {'released': names, 'restarted': restarted + names}

    def _next_of_roll(self, kind, services, resume):
        def roll(selected, *options, **accepted):
            return self._mqctl('roll', '--exec=-', '--machine', ','.join(sorted({service.host for service in selected})),
                               *(['--controllers'] if kind == 'controller' else []), *options, **accepted)

        progress = self.state.progress_file(kind)
        protected = [service for service in services if not service.machine.allow_downtime]

        def downtime() -> 'list[str]':
            obstacles = roll(protected, '--dry-run', '--start-over', accepted=(0, PRECONDITION))['obstacles']
            return [text.replace('--allow-', 'mqcontroller_allow_') for text in obstacles if '--allow-downtime' in text]

        if not resume:
            self._end_interrupted_drains()
        if not resume and protected and protected != services:
            # The leader also objects while a slave lags, or just after its own election.
            wait(downtime, min(self.seconds, RETRY_SECONDS), advice='Fix the cause or permit the downtime')
        if not resume and not any(map(self.state.is_interrupted, services)):
            # An earlier roll may have stopped at a machine that has been replaced since.
            remove(progress)
        # The inventory may have changed since an interruption, so the processes decide what is left, not the earlier progress.
        report = roll(services, '--yes', '--resume' if resume else '--start-over', '--state', progress, self.wait_option,
                      *([f'--parallel={min(service.machine.parallel for service in services)}'] if kind == 'broker' else []),
                      *([] if protected == services else ['--allow-downtime']), *services[0].machine.roll_options)
        released = {host.lower() for host in report.get('nextMachines', [])}
        return [service for service in services if service.host.lower() in released]

    def _end_interrupted_drains(self) -> None:
        """A drained machine counts as gone, so the leader would let no other controller stop. The brokers' roll drains it again."""
        for host in sorted({broker.host for broker in self.inventory.brokers if self.state.is_interrupted(broker)}):
            self._mqctl('undrain', '--machine', host)

    def _next_name_server(self, waiting):
        """Brokers may register with a new name server only after their own restart. One without routes restarts first."""
        known = [server for server in self.inventory.name_servers
                 if all(server.endpoint in broker.installed.get('namesrvAddr', server.endpoint).split(';')
                        for broker in self.inventory.brokers)]
        wait(lambda: self._missing_routes(server for server in known if server not in waiting), self.seconds)
        return sorted(waiting, key=lambda server: not any(self._missing_routes([server])))[:1]

    def _missing_routes(self, servers):
        for server in servers:
            try:
                missing = set(self.inventory.groups) - groups_with_master(cluster_info(server, self.state.ca))
                if missing:
                    yield f'The name server {server.endpoint} knows no master of {", ".join(sorted(missing))}. See "mqctl group list".'
            except (OSError, struct.error) as error:
                yield f'The name server {server.endpoint} does not respond ({error}). See "journalctl -u mqnamesrv" there.'

    def _stale_certificates(self) -> Iterator[str]:
        for server in (service for machine in self.inventory.machines for service in machine.services.values()):
            advice = f'See "journalctl -u {server.unit}" there.'
            try:
                if [presented_certificate(server)] != fingerprints(self.state.secured / server.holder / 'cert.pem')[:1]:
                    yield f'{server.endpoint} does not present the certificate of {self.state.secured / server.holder}. {advice}'
            except OSError as error:
                yield f'The workstation gets no certificate from {server.endpoint} ({error}). Check the firewall. {advice}'

    def _overridden_settings(self) -> 'set[str]':
        if self._inputs().is_old_release:
            return set()
        central = self._mqctl('config', 'show', '--cluster', self.inventory.common.cluster)['settings']
        return {f'The central setting {entry["key"]} of {entry["group"] or entry["cluster"]} overrides the inventory\'s value.'
                ' Remove one of them.'
                for entry in central for broker in self.inventory.brokers if overrides(entry, broker)}

    def finish(self):
        wait(self._stale_certificates, self.seconds)
        wait(lambda: self._missing_routes(self.inventory.name_servers), self.seconds)
        wait(self._troubles, self.seconds)
        opened = read(self.state.opened_groups).splitlines() or self.inventory.groups
        for group in self.inventory.groups:
            if group not in opened:
                self._open(group)
        state = self.state
        drained = [f'The broker {replica["address"]} is drained. Run "mqctl undrain" when its maintenance is over.'
                   for group in self._own(self._mqctl('group', 'list')) for replica in group['replicas'] if replica['drained']]
        return {
            'changed': write(state.opened_groups, '\n'.join(self.inventory.groups) + '\n'),
            'warnings': drained + sorted(self._overridden_settings()),
            'summary': [
                f'Name servers: {self.inventory.namesrv_addr}',
                f'CA for applications and browsers: {state.ca}',
                f'Console: https://{self.inventory.http_endpoints()[0]}/ as {self.inventory.common.operators[0]},'
                f' with the password in {state.operator}/secret',
                f'mqctl and mqadmin: export PATH={quote(str(state.directory))}/bin:$PATH',
                f'Back up: {state.secured}',
            ],
        }

    def _troubles(self):
        troubles = [f'{group["group"]}: {trouble}' for group in self._own(self._mqctl('group', 'check', accepted=(0, 1)))
                    for trouble in group['troubles']]
        health = self._mqctl('health', accepted=(0, 1, 2))
        # A master is read-only because the operator wants it.
        return [text for text in troubles + ([] if health['health'] == 'ok' else health['reasons'])
                if 'brokerPermission of its master' not in text]

    def _open(self, group):
        add = ['group', 'add', self._name(group), *self.inventory.replicas(group)[0].machine.group_add_options]
        obstacles = self._mqctl(*add, '--dry-run', accepted=(0, PRECONDITION)).get('obstacles', [])
        # mqctl names the commands that copy the missing users and ACLs.
        for command in re.findall(r'"mqadmin (copy[^"]+)"', ' '.join(obstacles)):
            run(self.state.directory / 'bin/mqadmin', *command.split())
        self._mqctl(*add, '--yes')


def overrides(central: dict, broker: Service) -> bool:
    return (central['group'] in (None, '', broker.group) and central['key'] in broker.settings
            and spell(broker.settings[central['key']]) != central['value'])
