"""Describes the machines and services that the inventory asks for."""
import os
import re
from pathlib import Path

from .system import Failure

ETC = '/etc/mqcontroller'
UNITS = '/etc/systemd/system'
RELEASES = '/opt/mqcontroller-releases'
HEADER = '# Written by Ansible'
TOKEN = 'controllerClusterToken'
ZONES = 'controllerZones'

# The inventory's list for each kind of service.
LISTS = {'controller': 'controllers', 'namesrv': 'nameservers', 'broker': 'brokers'}
SECOND_BROKER = 'broker2'
STORE_KEYS = {'controller': ['controllerStorePath'], 'namesrv': [], 'broker': ['storePathRootDir', 'storePathCommitLog']}
# The keys of a broker that name a place for its data. It deletes expired files in the read-only directories too.
DATA_KEYS = {'storePathRootDir': 'directories', 'storePathCommitLog': 'directories', 'readOnlyCommitLogStorePaths': 'directories',
             'storePathEpochFile': 'file', 'storePathBrokerIdentity': 'file'}
REPLICATION_TLS = 'replicationTls'


class Machine:
    """Has the entries of mqcontroller_variables as attributes. On the workstation, "found" is the result of its inspection."""

    def __init__(self, variables, found=None):
        vars(self).update(variables)
        for name in ('id', 'replaces', 'group', 'second_group', 'zone'):
            setattr(self, name, '' if variables[name] is None else str(variables[name]))
        self.found = found or {}
        if isinstance(self.packages, str):
            self.packages = self.packages.split(',')
        for name, value in variables.items():
            if name.endswith('_settings') and not isinstance(value, dict):
                raise Failure(f'mqcontroller_{name} must have the form {{key: value}}.')
            if name.endswith(('_options', 'operators')) and not isinstance(value, list):
                raise Failure(f'mqcontroller_{name} must have the form [first, second].')
        try:
            self.wait_seconds = float(self.wait_minutes) * 60
            self.parallel = int(self.parallel)
            self.services = {kind: Service(self, kind) for kind, name in LISTS.items() if name in self.lists}
            if 'broker' in self.services and self.second_group:
                self.services[SECOND_BROKER] = Service(self, 'broker', second=True)
        except ValueError as error:
            raise Failure(f'mqcontroller_wait_minutes, mqcontroller_parallel and the settings\' ports must be numbers: {error}') from error

    def services_of(self, kind: str) -> 'list[Service]':
        return [service for service in self.services.values() if service.kind == kind]


class Service:
    """Describes one service. "settings" are the wanted ones, and "installed" some of those in its file on the machine."""

    def __init__(self, machine, kind, second: bool = False):
        self.machine = machine
        self.kind = kind
        self.name = SECOND_BROKER if second else kind
        self.unit = f'mq{self.name}'
        self.user = f'mq{kind}'
        self.conf = f'{ETC}/{self.name}.conf'
        self.overrides = f'{UNITS}/{self.unit}.service.d'
        self.found = machine.found.get('services', {}).get(self.name, {})
        self.installed = self.found.get('settings', {})
        if kind == 'controller':
            self.holder = f'controller-{machine.id}'
            self.directory = machine.controller_dir
            self.identity = {'controllerDLegerGroup': machine.controller_group, 'controllerDLegerSelfId': machine.id}
            own = {'controllerStorePath': self.directory}
        elif kind == 'namesrv':
            self.holder = 'namesrv'
            self.directory = '/var/lib/mqnamesrv'
            self.identity = {}
            own = {'listenPort': 9876}
        else:
            self.group = machine.second_group if second else machine.group
            self.holder = re.sub('[^A-Za-z0-9._-]', '-', f'group-{machine.cluster}-{self.group}')
            self.directory = machine.second_broker_dir if second else machine.broker_dir
            self.identity = {'brokerClusterName': machine.cluster, 'brokerName': self.group}
            own = {'storePathRootDir': f'{self.directory}/store', 'brokerIP1': machine.address, 'brokerIP2': machine.address}
            if machine.zone:
                own['brokerZone'] = machine.zone
        self.settings = {**own, **getattr(machine, f'{kind}_settings')}
        if second:
            self.settings.update({'listenPort': self.ports(self.settings)[0] + 10, **machine.second_broker_settings})
        self.host = self.settings.get('brokerIP1', machine.address)
        self.port = self.ports(self.settings)[0]
        self.endpoint = f'{self.host}:{self.port}'

    def directories(self) -> 'list[str]':
        """Lists its directory, and those outside it to which its settings send data."""
        wanted = {self.directory}
        for key, value in self.settings.items():
            if self.kind == 'broker' and key in DATA_KEYS:
                paths = [os.path.normpath(path.strip()) for path in str(value).split(',') if path.strip()]
                wanted.update(map(os.path.dirname, paths) if DATA_KEYS[key] == 'file' else paths)
        return sorted(path for path in wanted
                      if path == self.directory or not any(path.startswith(other.rstrip('/') + '/') for other in wanted))

    def ports(self, settings):
        """Lists the ports that these settings open, the clients' first."""
        if self.kind == 'controller':
            return [9877, int(settings.get('httpListenPort', 9880))]
        if self.kind == 'namesrv':
            return [int(settings.get('listenPort', 9876))]
        port = int(settings.get('listenPort', 10911))
        return [port, port - 2, int(settings.get('haListenPort', port + 1))]


class Inventory:
    """Holds all machines, sorted so that their order in the inventory changes nothing."""

    def __init__(self, machines):
        self.machines = sorted(machines, key=lambda machine: machine.address)
        self.controllers = sorted(self.services('controller'), key=lambda service: service.machine.id)
        self.name_servers = self.services('namesrv')
        self.brokers = self.services('broker')
        self.groups = sorted({broker.group for broker in self.brokers})
        self.namesrv_addr = ';'.join(server.endpoint for server in self.name_servers)
        # The machine from which the variables of the whole cluster are read.
        self.common = self.controllers[0].machine if self.controllers else self.machines[0]
        self.file = Path(self.common.inventory)
        self.home = Path(self.common.home)

    def services(self, kind):
        return [service for machine in self.machines for service in machine.services_of(kind)]

    def replicas(self, group):
        return [broker for broker in self.brokers if broker.group == group]

    def http_endpoints(self):
        return [f'{service.host}:{service.ports(service.settings)[1]}' for service in self.controllers]

    def controller_zones(self) -> str:
        zones = ';'.join(f'{service.machine.id}:{service.machine.zone}' for service in self.controllers if service.machine.zone)
        return str(self.common.controller_settings.get(ZONES, zones))

    def path(self, name):
        return self.file.parent / Path(name).expanduser()

    def installed_tokens(self):
        return {service.installed.get(TOKEN, '') for service in self.controllers if service.installed and service.found['has_store']}

    def token(self):
        """A restore by hand sets the token only on the machines, whose stores need it from then on."""
        return str(self.common.controller_settings.get(TOKEN, max(self.installed_tokens(), default='')))
