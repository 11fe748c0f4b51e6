"""Tests the playbook's checks and its state directory."""
import os
import zipfile
from types import SimpleNamespace
from unittest import mock

from playbook_case import PlaybookCase

from mqcontroller import checks, inspection
from mqcontroller.state import State
from mqcontroller.system import Failure, attempt, fingerprints, unpack, write


class ChecksTest(PlaybookCase):
    def write_state_of_first_release(self):
        """Returns what the inspection of its machines finds."""
        holder = self.desk / 'secured/controller-n1'
        write(holder / 'controller.conf', 'controllerDLegerPeers=n1-h1:9877;n2-h2:9877\n')
        write(holder / 'ca.pem', '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n')
        return {'authorities': {'ca.pem': fingerprints(holder / 'ca.pem')}}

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

    def test_brokers_that_would_share_a_group_a_port_or_a_directory_are_rejected(self):
        inventory = self.inventory(second_group='a', broker_settings={'haListenPort': 7, 'storePathCommitLog': '/log'})
        for text in ('in one group', 'need port 7', 'would use /log'):
            self.assert_reports(text, checks.inventory_problems(inventory))

    def test_every_store_path_is_a_directory_of_the_service(self):
        own = f'{self.desk}/broker'
        settings = {'storePathCommitLog': '/disk2/log, /disk3/log/', 'storePathEpochFile': '/disk4/e/epochs',
                    'storePathBrokerIdentity': f'{own}/id'}
        self.assertEqual(['/disk2/log', '/disk3/log', '/disk4/e', own], self.inventory(broker_settings=settings).brokers[0].directories())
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

    def test_the_units_of_the_script_and_of_earlier_playbooks_are_ours(self):
        for name, ours in (('10-install.conf', True), ('ansible.conf', True), ('override.conf', False)):
            write(self.desk / name / name, '')
            self.assertEqual(ours, inspection.is_ours(SimpleNamespace(overrides=self.desk / name)))

    def test_only_the_zones_may_differ_from_a_change_at_run_time(self):
        write(self.desk / 'controller/changed-at-run-time.conf', 'controllerZones=n1:a\ntrustedHosts=h1\n')
        controller = self.inventory(controller_settings={'controllerZones': 'n4:a', 'trustedHosts': 'h4'}).controllers[0]
        with mock.patch.multiple(inspection, listeners=dict, is_ours=lambda service: False):
            problem, = inspection.conflicts(controller, {}, SimpleNamespace(unit_file=''))
        self.assertIn('trustedHosts', problem)

    def test_a_program_ends_with_the_run(self):
        ended = attempt('sh', '-c', 'echo $$').stdout
        self.assertRaises(ProcessLookupError, attempt, 'sleep', '60', owner=ended)

    def test_an_archive_is_unpacked_without_its_top_directory(self):
        with zipfile.ZipFile(self.desk / 'r.zip', 'w') as archive:
            archive.writestr('rocketmq-5/bin/mqadmin', 'text')
        unpack(self.desk / 'r.zip', self.desk / 'r')
        self.assertEqual('text', (self.desk / 'r/bin/mqadmin').read_text())
        self.assertRaises(Failure, unpack, self.desk / 'r/bin/mqadmin', self.desk / 'other')
