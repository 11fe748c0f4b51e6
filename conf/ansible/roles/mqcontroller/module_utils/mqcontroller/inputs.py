"""Translates the inventory into the three files that "mqctl security update" reads."""
import json
import os
import re

from .inventory import TOKEN, ZONES, Inventory, Machine, Service
from .system import format_settings, parse_settings, read, read_packed, spell

RECOMMENDED = 'conf/broker-safe.conf'
INITIAL_STATE = 'controllerInitialClusterState'
# mqctl adds these unless a machine removes them, whereas mqcontroller_kernel_settings is the whole list.
DEFAULT_KERNEL_SETTINGS = ('vm.max_map_count', 'vm.overcommit_memory', 'vm.swappiness')
GENERATED_KEY = re.compile(r'broker(Cluster)?Name|controllerAddr|controllerDLeger.*|enableController(Mode|InNamesrv)|useTLS|tls\..*'
                           r'|auth(entic|oriz)ation(Enabled|MetadataProvider)|innerClientAuthenticationCredentials|initAuthenticationUser')


def recommended_settings(inventory: Inventory, archive: str) -> dict:
    """They come from the release that the machines run, because an older agent needs keys that are a newer one's defaults."""
    # A preview downloads nothing.
    return parse_settings(read_packed(archive, RECOMMENDED) if os.path.exists(archive) else read(inventory.home / RECOMMENDED))


def word(name: str, value: object) -> str:
    # YAML's block scalars have line breaks, which a word cannot hold.
    text = re.sub(r'\s*[\t\r\n]\s*', ' ', spell(value)).strip()
    return f'{name}={json.dumps(text, ensure_ascii=False)}'


class Inputs:
    def __init__(self, inventory: Inventory, recommended: dict):
        self.inventory = inventory
        self.recommended = recommended
        # Releases up to 0.7.0 spell out the durability keys. They have no central settings, and cannot change zones at run time.
        self.is_old_release = 'allAckInSyncStateSet' in recommended
        lists = {str(self._broker_settings(broker)['namesrvAddr']).strip() for broker in inventory.brokers}
        # The value of the central setting, which is empty if the brokers cannot share one.
        self.central_namesrv_addr = lists.pop() if len(lists) == 1 and not self.is_old_release else ''

    def controller_conf(self) -> str:
        controllers = self.inventory.controllers
        settings = {
            **controllers[0].identity,
            'controllerDLegerPeers': ';'.join(f'{service.machine.id}-{service.endpoint}' for service in controllers),
            'controllerStorePath': '/var/lib/mqcontroller',
            **self.inventory.common.controller_settings,
            ZONES: self.inventory.controller_zones(),
            TOKEN: self.inventory.token(),
        }
        return format_settings({key: value for key, value in settings.items() if value != ''})

    def broker_conf(self) -> str:
        # producerTimeoutMillis must match the producers' own timeout, which only the inventory can state.
        settings = {key: value for key, value in self.recommended.items() if key not in ('producerTimeoutMillis', 'controllerAddr')}
        return format_settings({**settings, **self.inventory.brokers[0].identity})

    def machines(self) -> str:
        return ''.join(' '.join([machine.address, *self._words(machine)]) + '\n' for machine in self.inventory.machines)

    def warnings(self) -> 'list[str]':
        return sorted({f'The playbook generates {key}, and ignores it in mqcontroller_{service.kind}_settings.'
                       for service in self.inventory.brokers + self.inventory.name_servers
                       for key in service.settings if GENERATED_KEY.fullmatch(key)})

    def _words(self, machine: Machine) -> 'list[str]':
        values = {name: value for name, value in (('zone', machine.zone), ('java-home', machine.found['java_home'])) if value}
        for service in machine.services.values():
            values.update(getattr(self, f'_{service.kind}_values')(service))
        return (['namesrv'] if 'namesrv' in machine.services else []) + [word(*entry) for entry in sorted(values.items())]

    def _controller_values(self, service: Service) -> dict:
        machine = service.machine
        values = {
            'controller-java-opts': machine.controller_java_opts or '',
            'controller.controllerStorePath': service.settings['controllerStorePath'],
            'operators': ','.join(map(str, machine.operators)),
        }
        # A controller that once joined the cluster is a founder of the restored one.
        if machine.restore or service.installed.get('controllerDLegerSelfId') == machine.id and INITIAL_STATE not in service.installed:
            values[f'controller.{INITIAL_STATE}'] = ''
        return values

    def _namesrv_values(self, service: Service) -> dict:
        return {'namesrv-java-opts': service.machine.namesrv_java_opts or '', **self._keys(service, service.settings)}

    def _broker_values(self, service: Service) -> dict:
        machine = service.machine
        options = machine.broker_java_opts or ''
        if not self.central_namesrv_addr:
            # A new list in the file alone causes no restart, but these brokers need one to learn it.
            lists = (str(self._broker_settings(broker)['namesrvAddr']) for broker in machine.services_of('broker'))
            options = f'{options} -Dmqcontroller.playbook.nameServers={",".join(lists).replace(" ", "")}'.strip()
        kernel = {**dict.fromkeys(DEFAULT_KERNEL_SETTINGS, ''), **machine.kernel_settings}
        return {
            service.name: service.group,
            f'{service.name}-dir': service.directory,
            'broker-java-opts': options,
            **{f'sysctl.{key}': value for key, value in kernel.items()},
            **self._keys(service, self._broker_settings(service)),
        }

    def _broker_settings(self, broker: Service) -> dict:
        settings = {'namesrvAddr': self.inventory.namesrv_addr}
        if broker.machine.fail_unconfirmed_sends != '':
            settings['failUnconfirmedSends'] = broker.machine.fail_unconfirmed_sends
        # Releases up to 0.7.0 state the minimum of three replicas.
        if 'minInSyncReplicas' in self.recommended:
            enough = len(self.inventory.replicas(broker.group)) >= 3
            settings['minInSyncReplicas'] = self.recommended['minInSyncReplicas'] if enough else 1
        return {**settings, **broker.settings}

    @staticmethod
    def _keys(service: Service, settings: dict) -> dict:
        return {f'{service.name}.{key}': value for key, value in settings.items() if not GENERATED_KEY.fullmatch(key)}
