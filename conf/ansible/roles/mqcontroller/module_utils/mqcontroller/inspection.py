"""Reads a machine, and reports the problems that show on it alone. It changes nothing, and returns no secret."""
import glob
import os
import pwd
import re
import shutil

from .inventory import ETC, LISTS, REPLICATION_TLS, STORE_KEYS, TOKEN, ZONES, Service
from .process import Process, listeners
from .system import attempt, fingerprints, format_value, parse_settings, read

SYSTEMD_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
HIDDEN_FROM_SERVICES = ('/home/', '/root/', '/tmp/', '/var/tmp/')
REPORTED_KEYS = (TOKEN, 'controllerDLegerPeers', 'controllerDLegerSelfId', 'controllerInitialClusterState', 'minInSyncReplicas',
                 'namesrvAddr', REPLICATION_TLS)
# The script's override of a unit, and that of the playbooks up to 0.7.0, which the script replaces.
OWN_OVERRIDES = ('10-install.conf', 'ansible.conf')


def inspect(machine):
    if not os.path.isdir('/run/systemd/system') or os.geteuid() != 0:
        return {'problems': ['The playbook needs systemd, and root or sudo. Check ansible_user and ansible_become.']}
    java_home = find_java(machine.java_home)
    packages = machine.packages or ([] if machine.java_home else java_packages(read('/etc/os-release')))
    problems = list(path_problems(machine))
    if java_home is None and not packages:
        problems.append(f'There is no Java 25 or later in {machine.java_home or "the PATH or /usr/lib/jvm"}. Install one, and set'
                        ' mqcontroller_java_home; or name its package in mqcontroller_packages.')
    services = {}
    for name, service in machine.services.items():
        installed = parse_settings(read(service.conf)) if is_ours(service) else {}
        process = Process(service)
        problems += [*conflicts(service, installed, process), *store_problems(service, installed)]
        services[name] = {
            'settings': {key: installed[key] for key in REPORTED_KEYS if key in installed},
            'running': process.running,
            'has_store': any(has_store(service.settings.get(key)) for key in STORE_KEYS[service.kind]),
        }
    authorities = glob.glob(f'{ETC}/*/ca.pem')
    in_use = set(authorities) & {f'{ETC}/{service.holder}/ca.pem' for service in machine.services.values()}
    return {
        'problems': problems,
        'warnings': list(warnings(machine)),
        'services': services,
        'java_home': java_home,
        'packages': packages if java_home is None else [],
        'authorities': {path: fingerprints(path) for path in in_use or authorities},
    }


def is_usable_java(program):
    if not program or not os.access(program, os.X_OK):
        return False
    release = read(os.path.dirname(os.path.realpath(program)) + '/../release')
    version = re.search(r'(?:JAVA_VERSION=| version )"(\d+)', release or attempt(program, '-version').stderr)
    return bool(version) and int(version[1]) >= 25


def find_java(own):
    """Returns the services' JAVA_HOME: empty for the Java on the PATH, and None if there is no Java."""
    if not own and is_usable_java(shutil.which('java', path=SYSTEMD_PATH)):
        return ''
    # The short names are links that survive an update of the package.
    homes = [own] if own else sorted(glob.glob('/usr/lib/jvm/*'), key=lambda home: (len(home), home))
    return next((home for home in homes if is_usable_java(f'{home}/bin/java')), None)


def java_packages(os_release):
    keys = {key: value.strip('"\'').lower() for key, value in parse_settings(os_release).items()}
    family = {keys.get('ID'), *keys.get('ID_LIKE', '').split()}
    # Debian's testing and unstable have no number.
    major = int(re.match(r'\d*', keys.get('VERSION_ID', ''))[0] or 99)
    if family & {'debian', 'ubuntu'} and major >= (22 if 'ubuntu' in family else 13):
        return ['openjdk-25-jre-headless']
    if family & {'rhel', 'centos'} and major >= 9:
        return ['java-25-openjdk-headless']
    return []


def is_ours(service):
    return any(os.path.exists(f'{service.overrides}/{name}') for name in OWN_OVERRIDES)


def has_store(directories):
    """Whether a store's root or a commit log has data. RocketMQ separates the directories of a commit log by commas."""
    return any(glob.glob(f'{glob.escape(directory)}/{name}')
               for directory in (directories or '').split(',') if directory
               for name in ('raft*', 'brokerIdentity', 'commitlog/*', '[0-9]' * 20))


def is_shared(directory: str, user: str) -> bool:
    """Whether the directory belongs to another user, and holds something other than a store."""
    if not os.path.isdir(directory) or has_store(directory) or set(os.listdir(directory)) <= {'lost+found'}:
        return False
    try:
        return os.stat(directory).st_uid != pwd.getpwnam(user).pw_uid
    except KeyError:
        return True


def path_problems(machine):
    directories = [(service, path) for service in machine.services.values() for path in service.directories()]
    for path in filter(None, [machine.java_home] + [path for _, path in directories]):
        if not re.fullmatch(r'/\S+', path) or f'{os.path.realpath(path)}/'.startswith(HIDDEN_FROM_SERVICES):
            yield f'The services cannot use {path}. Choose an absolute path without whitespace, outside {", ".join(HIDDEN_FROM_SERVICES)}.'
    for service, path in directories:
        if path != service.directory and is_shared(path, service.user):
            yield (f'{path} holds other files, but the playbook would give it to the user {service.user}. Choose a store path in a'
                   ' directory of its own.')
    if os.path.exists('/opt/mqcontroller') and not os.path.islink('/opt/mqcontroller'):
        yield '/opt/mqcontroller was installed by hand or from a package. Remove it, or choose another machine.'


def conflicts(service, installed, process):
    if process.unit_file and not is_ours(service):
        yield (f'The playbook did not install {process.unit_file}, and adopts no service. Remove that unit, or choose another machine.'
               ' docs/migration.md describes the migration of a cluster.')
    own = process.ports() | set(service.ports(installed)) if is_ours(service) else set()
    for port in sorted(set(service.ports(service.settings)) & set(listeners().values()) - own):
        yield f'{service.unit} needs port {port}, which is in use. Stop the program that "ss -ltnp sport = :{port}" shows.'
    if service.kind == 'controller':
        file = f'{service.settings["controllerStorePath"]}/changed-at-run-time.conf'
        for key, value in parse_settings(read(file)).items():
            # The playbook sets the zones at run time itself.
            if key != ZONES and key in service.settings and value != format_value(service.settings[key]):
                yield f'{file} overrides the inventory\'s {key}. Make them agree, in the inventory or with "mqctl config set".'


def store_paths(kind, settings):
    paths = {key: settings.get(key) for key in STORE_KEYS[kind]}
    if paths.get('storePathRootDir') and not paths['storePathCommitLog']:
        paths['storePathCommitLog'] = paths['storePathRootDir'] + '/commitlog'
    return {key: set(map(os.path.realpath, value.split(','))) for key, value in paths.items() if value}


def store_problems(service, installed):
    wanted = store_paths(service.kind, service.settings)
    read_only = set(map(os.path.realpath, service.settings.get('readOnlyCommitLogStorePaths', '').split(',')))
    for key, paths in store_paths(service.kind, installed).items():
        for path in filter(has_store, paths - wanted[key] - read_only):
            yield (f'{service.unit} has its store in {path}, but the inventory names {",".join(sorted(wanted[key]))}. Revert that'
                   ' change, or stop the service and move the store there.')
            return
    store = next((path for paths in wanted.values() for path in paths if has_store(path)), None)
    if not store:
        return
    if service.kind == 'broker' and not installed:
        installed = dict(zip(service.identity, read(f'{store}/brokerIdentity').split('#')))
    for key, value in service.identity.items():
        if installed.get(key, str(value)) != str(value):
            yield (f'The store in {store} has the {key} "{installed[key]}", but the inventory says "{value}". Correct the inventory,'
                   ' or stop the service and move the store away.')


def warnings(machine):
    candidates = {f'is not among the {name}': Service(machine, kind) for kind, name in LISTS.items()}
    candidates['has no mqcontroller_second_group'] = Service(machine, 'broker', second=True)
    for absence, service in candidates.items():
        if service.name not in machine.services and is_ours(service) and Process(service).running:
            yield f'{machine.name} runs {service.unit}, but {absence}. The playbook neither updates nor stops it.'
        for path in glob.glob(f'{service.overrides}/*.conf'):
            if os.path.basename(path) not in OWN_OVERRIDES and re.search('ExecStart=|JAVA_|ROCKETMQ_HOME', read(path)):
                yield f'{machine.name}: {path} may override the inventory.'
