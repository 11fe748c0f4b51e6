"""Tests the playbook's decisions without machines: python3 -m unittest discover integration-tests/src/test/python"""
import os
import re
import shutil
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

HOME = Path(__file__).resolve().parents[4]
sys.path.insert(0, str(HOME / 'conf/ansible/roles/mqcontroller/module_utils'))

from mqcontroller import checks, inspection, installer, plan
from mqcontroller.inventory import Inventory, Machine
from mqcontroller.state import State
from mqcontroller.system import Failure, attempt, fingerprints, parse_settings, unpack, write


class PlaybookTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.desk = Path(directory.name)

    def inventory(self, numbers=(1, 2, 3), file='prod.yml', found=None, **variables):
        return Inventory([Machine({
            'name': f'h{number}', 'address': f'h{number}', 'id': f'n{number}', 'group': 'a', 'zone': '', 'replaces': '',
            'second_group': '', 'second_broker_dir': f'{self.desk}/second', 'second_broker_settings': {},
            'lists': ['controllers', 'nameservers', 'brokers'], 'inventory': self.desk / file, 'inventory_sources': [], 'home': HOME,
            'archive': 'a.tar', 'archive_checksum': '', 'rocketmq_archive': 'r.zip', 'rocketmq_archive_checksum': '',
            'java_home': '', 'packages': [], 'state_dir': '', 'cluster': 'C', 'controller_group': 'g', 'operators': ['admin'], 'wait_minutes': 1, 'restore': '',
            'certificate_days': 1, 'require_tls': '',
            'controller_dir': f'{self.desk}/controller', 'broker_dir': f'{self.desk}/broker', 'fail_unconfirmed_sends': '',
            **{f'{kind}_settings': {} for kind in ('controller', 'namesrv', 'broker', 'kernel')},
            **{f'{kind}_java_opts': '' for kind in ('controller', 'namesrv', 'broker')},
            **variables}, {'java_home': '', **(found or {})}) for number in numbers])

    def write_state_of_first_release(self):
        """Returns what the inspection of its machines finds."""
        holder = self.desk / 'secured/controller-n1'
        write(holder / 'controller.conf', 'controllerDLegerPeers=n1-h1:9877;n2-h2:9877\n')
        write(holder / 'ca.pem', '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n')
        return {'authorities': {'ca.pem': fingerprints(holder / 'ca.pem')}}

    def render(self, inventory, archive='not-downloaded'):
        with mock.patch.object(plan.Renderer, '_generated', return_value=''):
            return plan.Renderer(inventory, inventory.machines[0], self.desk, {'mqcontroller': '/m', 'rocketmq': '/r'},
                                 plan.recommended_settings(inventory, archive))

    def broker_keys(self, inventory, *archive):
        return parse_settings(self.render(inventory, *archive).contents['/etc/mqcontroller/broker.conf'])

    def assert_reports(self, text, problems):
        self.assertIn(text, '\n'.join(problems))

    def test_an_existing_state_directory_serves_only_its_own_cluster(self):
        found = self.write_state_of_first_release()
        self.assertEqual(self.desk, State.find(self.inventory()).directory)
        self.assertEqual(self.desk / '.mqcontroller/staging', State.find(self.inventory([7], 'staging.yml')).directory)
        State.find(self.inventory()).record_owner()
        self.assertEqual(self.desk, State.find(self.inventory([7], found=found)).directory)
        self.assertNotEqual(self.desk, State.find(self.inventory([1, 7], 'staging.yml', found)).directory)
        staging = self.inventory([7], 'staging.yml', found, state_dir=str(self.desk))
        self.assert_reports('belongs to the cluster "prod"', checks.workstation_problems(staging, State.find(staging)))

    def test_only_a_visible_state_directory_collides_with_the_inventory_scan(self):
        inventory = self.inventory(inventory_sources=[self.desk])
        self.assertNotIn('executes', ' '.join(checks.workstation_problems(inventory, State.find(inventory))))
        self.write_state_of_first_release()
        self.assert_reports('executes', checks.workstation_problems(inventory, State.find(inventory)))

    def test_another_ca_is_rejected(self):
        inventory = self.inventory(found={'authorities': {'ca.pem': ['other']}})
        self.assert_reports('is missing', checks.authority_problems(inventory, State.find(inventory)))
        self.write_state_of_first_release()
        self.assert_reports('is not the CA', checks.authority_problems(inventory, State.find(inventory)))

    def test_the_minimum_of_replicas_is_lowered_only_explicitly(self):
        found = {'services': {'broker': {'settings': {'minInSyncReplicas': '2'}}}}
        self.assert_reports('would lower', checks.durability_problems(self.inventory([1, 2], found=found)))
        for inventory in (self.inventory([1, 2]), self.inventory([1, 2], found=found, broker_settings={'minInSyncReplicas': 1})):
            self.assertEqual([], list(checks.durability_problems(inventory)))

    @mock.patch.object(checks, 'attempt', lambda *command: SimpleNamespace(returncode=0, stdout='{"cluster": "g/y"}'))
    def test_the_token_of_a_restore_is_kept(self):
        found = {'services': {'controller': {'settings': {'controllerClusterToken': 'x'}, 'has_store': True, 'running': True}}}
        self.assertEqual('x', self.inventory(found=found).token())
        for restore, problem in (('', 'stores need'), ('file', 'systemctl stop'), ('file', 'never had')):
            inventory = self.inventory(found=found, restore=restore, controller_settings={'controllerClusterToken': 'y'})
            self.assert_reports(problem, checks.controller_problems(inventory, State.find(inventory)))

    def test_a_controller_without_its_store_needs_a_new_id(self):
        inventory = self.inventory(found={'services': {'controller': {'has_store': False}}})
        state = State.find(inventory)
        self.assertEqual([], list(checks.controller_problems(inventory, state)))
        write(state.opened_groups, 'a\n')
        self.assert_reports('mqcontroller_replaces: n1', checks.controller_problems(inventory, state))

    def test_a_store_keeps_its_place_and_its_group(self):
        write(self.desk / 'old/store/brokerIdentity', 'C#b#1')
        broker = self.inventory().brokers[0]
        installed = {'storePathRootDir': f'{self.desk}/old/store'}
        self.assert_reports('move the store there', inspection.store_problems(broker, installed))
        (self.desk / 'old').rename(self.desk / 'broker')
        self.assertEqual([], list(inspection.store_problems(broker, installed)))
        self.assert_reports('brokerName "b"', inspection.store_problems(broker, {}))

    def test_a_foreign_unit_and_its_port_are_both_reported(self):
        with mock.patch.multiple(inspection, listeners=lambda: {'socket': 9876}, is_ours=lambda service: False):
            unit, port = inspection.conflicts(self.inventory().name_servers[0], {}, SimpleNamespace(unit_file='mqnamesrv.service'))
        self.assertIn('did not install', unit)
        self.assertIn('9876', port)

    def test_java_is_chosen_by_version_and_distribution(self):
        write(self.desk / 'bin/java', '', 0o755)
        for version, home in (('1.8.0_392', None), ('21.0.9', None), ('25', str(self.desk))):
            write(self.desk / 'release', f'JAVA_VERSION="{version}"\n')
            self.assertEqual(home, inspection.find_java(str(self.desk)))
        for release, packages in (('ID=debian\nVERSION_ID="12"', []),
                                  ('ID=debian\nVERSION_ID="13"', ['openjdk-25-jre-headless']),
                                  ('ID=debian', ['openjdk-25-jre-headless']),
                                  ('ID=ubuntu\nID_LIKE=debian\nVERSION_ID="20.04"', []),
                                  ('ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"', ['openjdk-25-jre-headless']),
                                  ('ID="rocky"\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.4"', ['java-25-openjdk-headless']),
                                  ('ID="centos"\nVERSION_ID="7"', []),
                                  ('ID=arch', [])):
            self.assertEqual(packages, inspection.java_packages(release))

    def test_a_second_broker_shares_no_file_with_the_first(self):
        inventory = self.inventory([1, 2], second_group='b')
        self.assertEqual([], list(checks.inventory_problems(inventory)))
        self.assertEqual(['h1:10921', 'h2:10921'], [broker.endpoint for broker in inventory.replicas('b')])
        rendered = self.render(inventory)
        self.assertEqual(len(rendered.contents), len(rendered.files))
        self.assertIn('listenPort=10921', rendered.contents['/etc/mqcontroller/broker2.conf'])
        self.assertIn('=-/etc/mqcontroller/broker2.env', rendered.contents['/etc/systemd/system/mqbroker2.service'])
        self.assertEqual(self.render(self.inventory([1, 2])).digests['broker'], rendered.digests['broker'])

    def test_brokers_that_would_share_a_group_a_port_or_a_directory_are_rejected(self):
        inventory = self.inventory(second_group='a', broker_settings={'haListenPort': 7, 'storePathCommitLog': '/log'})
        for text in ('in one group', 'need port 7', 'would use /log'):
            self.assert_reports(text, checks.inventory_problems(inventory))

    def test_every_store_path_is_writable_and_mounted_first(self):
        own = f'{self.desk}/broker'
        settings = {'storePathCommitLog': '/disk2/log, /disk3/log/', 'storePathEpochFile': '/disk4/e/epochs',
                    'storePathBrokerIdentity': f'{own}/id'}
        inventory = self.inventory(broker_settings=settings)
        override = self.render(inventory).contents[inventory.brokers[0].override]
        for key in ('ReadWritePaths', 'RequiresMountsFor'):
            self.assertIn(f'{key}=/disk2/log /disk3/log /disk4/e {own}\n', override)
        self.assertEqual([own], self.inventory().brokers[0].directories())

    def test_a_store_path_takes_over_no_directory_with_the_files_of_others(self):
        def problems(**settings):
            with mock.patch.object(inspection, 'HIDDEN_FROM_SERVICES', ()):
                return list(inspection.path_problems(self.inventory(broker_settings=settings).machines[0]))

        write(self.desk / 'shared/dpkg/status', '')
        write(self.desk / f'restored/{"0" * 20}', '')
        (self.desk / 'disk/lost+found').mkdir(parents=True)
        for settings in ({'storePathEpochFile': f'{self.desk}/shared/epochs'}, {'storePathCommitLog': f'{self.desk}/shared'}):
            self.assert_reports(f'{self.desk}/shared holds other files', problems(**settings))
        for name in ('new', 'disk', 'restored'):
            self.assertEqual([], problems(storePathCommitLog=f'{self.desk}/{name}'))
        with mock.patch('pwd.getpwnam', return_value=SimpleNamespace(pw_uid=os.getuid())):
            self.assertEqual([], problems(storePathEpochFile=f'{self.desk}/shared/epochs'))

    def test_only_our_kernel_settings_are_applied(self):
        for flags, expected in ((0, [('/etc/sysctl.d/60-mqbroker.conf',)]), (os.ST_RDONLY, [])):
            with mock.patch.object(installer, 'run') as run, mock.patch('os.path.exists', return_value=True), \
                    mock.patch('os.statvfs', return_value=SimpleNamespace(f_flag=flags)):
                installer.apply_kernel_settings()
            self.assertEqual(expected, [call.args[1:] for call in run.call_args_list])

    def test_the_inventory_replaces_the_generated_replication_tls(self):
        for settings, expected in (({}, 'enforcing'), ({'replicationTls': 'permissive'}, 'permissive')):
            inventory = self.inventory(broker_settings=settings)
            with mock.patch.object(plan.Renderer, '_generated', return_value='replicationTls=enforcing\n'):
                renderer = plan.Renderer(inventory, inventory.machines[0], self.desk, {'mqcontroller': '/m', 'rocketmq': '/r'}, {})
            lines = [line for line in renderer.contents[inventory.brokers[0].conf].splitlines() if 'replicationTls' in line]
            self.assertEqual(([f'replicationTls={expected}'], []), (lines, renderer.warnings))

    def test_no_broker_goes_straight_between_off_and_enforcing(self):
        broker = self.inventory(allow_downtime=False).brokers[0]
        broker.conf, wanted = (self.desk / name for name in ('broker.conf', 'wanted.conf'))

        def is_allowed(mode, next_mode):
            write(broker.conf, f'replicationTls={mode}')
            write(wanted, f'replicationTls={next_mode}')
            step = installer.Installer(broker.machine, {'releases': {'mqcontroller': '/m'}, 'java_home': ''}, {})
            with mock.patch.object(installer, 'Process', lambda service: SimpleNamespace(running=True)):
                try:
                    step._check_replication_tls(broker, wanted)
                except Failure:
                    return False
            return True

        self.assertTrue(is_allowed('off', 'permissive'))
        self.assertTrue(is_allowed('permissive', 'enforcing'))
        self.assertTrue(is_allowed('enforcing', 'permissive'))
        self.assertFalse(is_allowed('off', 'enforcing'))
        self.assertFalse(is_allowed('enforcing', 'off'))
        self.assertFalse(is_allowed('enforcing', 'false'))

    def test_only_the_inventory_changes_whether_clients_need_tls(self):
        for wanted, options in (('', []), (True, ['--require-tls']), (False, ['--no-require-tls'])):
            with mock.patch.object(plan, 'run', return_value='{"changed": []}') as run:
                plan.generate_secrets(self.inventory(require_tls=wanted), self.desk, self.desk / 'secured')
            self.assertEqual(options, [word for word in map(str, run.call_args.args) if word.endswith('require-tls')])

    def test_the_order_of_hosts_changes_nothing(self):
        self.assertEqual(self.render(self.inventory()).contents, self.render(self.inventory([3, 1, 2])).contents)

    def test_brokers_inherit_the_defaults_of_the_agent(self):
        for numbers in ([1, 2], [1, 2, 3]):
            keys = self.broker_keys(self.inventory(numbers))
            self.assertEqual({'killFrozenBroker'}, {key for key in keys if not re.search('Name$|Addr$|IP.$|Dir$|Port$|Mode$', key)})

    def test_an_inventory_still_chooses_whether_unconfirmed_sends_fail(self):
        for wanted, value in ((False, 'false'), (True, 'true')):
            self.assertEqual(value, self.broker_keys(self.inventory(fail_unconfirmed_sends=wanted))['failUnconfirmedSends'])

    def test_an_older_release_gets_its_own_recommended_settings(self):
        write(self.desk / 'old/conf/broker-safe.conf', 'allAckInSyncStateSet = true\nminInSyncReplicas = 2\n')
        for kind in ('gztar', 'zip'):
            archive = shutil.make_archive(self.desk / 'release', kind, self.desk, 'old')
            for numbers, minimum in (([1, 2], '1'), ([1, 2, 3], '2')):
                keys = self.broker_keys(self.inventory(numbers), archive)
                self.assertEqual(('true', minimum), (keys['allAckInSyncStateSet'], keys['minInSyncReplicas']))
        self.assertRaises(Failure, self.render, self.inventory(), self.desk / 'old/conf/broker-safe.conf')

    def test_an_older_release_never_finds_a_file_without_its_durability_keys(self):
        broker = self.inventory().brokers[0]
        files = [{'kind': 'broker', 'path': path, 'mode': 0, 'owner': '', 'group': ''} for path in (broker.conf, broker.override)]
        for conf, comes_last in (('brokerName=a', True), ('allAckInSyncStateSet=true', False)):
            steps = []
            with mock.patch.multiple(installer, os=mock.DEFAULT, shutil=mock.DEFAULT, remove=mock.DEFAULT, differs=lambda file: True,
                                     write=lambda path, *_: steps.append(path), run=lambda *command: steps.append(command[1]),
                                     attempt=lambda *command: SimpleNamespace(returncode=0)):
                installer.Installer(broker.machine, {'files': files}, {broker.conf: conf, broker.override: ''})._launch(broker)
            self.assertEqual(comes_last, steps.index(broker.conf) > steps.index('daemon-reload'))

    def test_only_unlisted_operators_are_revoked(self):
        self.assertEqual('admin operator s\n#!revoked bob\ncarol reader u\n',
                         plan.revoke_others('admin operator s\nbob operator t\ncarol reader u\n', ['admin']))

    def test_a_program_ends_with_the_run(self):
        ended = attempt('sh', '-c', 'echo $$').stdout
        self.assertRaises(ProcessLookupError, attempt, 'sleep', '60', owner=ended)

    def test_an_unpacked_release_is_readable_under_any_umask(self):
        self.addCleanup(os.umask, os.umask(0o077))
        write(self.desk / 'script', 'text', 0o700)
        with zipfile.ZipFile(self.desk / 'r.zip', 'w') as archive:
            archive.write(self.desk / 'script', 'r/bin/script')
        unpack(self.desk / 'r.zip', self.desk / 'r')
        self.assertEqual({0o755}, {(self.desk / name).stat().st_mode & 0o777 for name in ('r', 'r/bin', 'r/bin/script')})
        self.assertRaises(Failure, unpack, self.desk / 'script', self.desk / 'other')
