"""Tests how the playbook drives mqctl, whose responses the tests give."""
from unittest import mock

from playbook_case import PlaybookCase

from mqcontroller import cluster
from mqcontroller.state import State
from mqcontroller.system import Failure, fingerprints, write


class ClusterTest(PlaybookCase):
    def cluster(self, response: dict, **variables: object) -> cluster.Cluster:
        inventory = self.inventory(**variables)
        driver = cluster.Cluster(inventory, State.find(inventory))
        self.commands = []
        driver._mqctl = lambda *arguments, **_: self.commands.append(' '.join(map(str, arguments))) or response
        return driver

    def announce(self, before: str, hazards: 'list[str]' = (), **variables: object) -> bool:
        response = {'changed': True, 'controllers': [], 'changes': [{'before': before, 'value': 'new'}], 'hazards': hazards}
        return self.cluster(response, **variables).announce()['changed']

    def test_running_services_learn_the_new_lists(self):
        self.assertTrue(self.announce('old', numbers=[1, 4], zone='z'))
        self.assertEqual('config set controllerZones n1:z;n4:z', self.commands[0])
        self.assertEqual('config set namesrvAddr h1:9876;h4:9876 --cluster C', self.commands[-1])
        self.assertFalse(self.announce('new'))

    def test_no_central_list_hides_the_own_lists_of_brokers(self):
        self.announce('old', ['namesrvAddr returns to the files'], second_group='b', second_broker_settings={'namesrvAddr': 'dr:9876'})
        self.assertEqual('config unset namesrvAddr --cluster C --yes', self.commands[-1])

    def test_only_the_operator_confirms_the_loss_of_other_settings(self):
        with self.assertRaisesRegex(Failure, 'newer settings.*--cluster C --yes'):
            self.announce('old', ['brokers hold newer settings'])
        self.assertTrue(self.commands[-1].endswith('--dry-run'))

    def test_only_brokers_restart_together(self):
        driver = self.cluster({'next': 'h1', 'nextMachines': ['h1', 'h3']}, parallel=2)
        self.assertEqual({'released': ['h1', 'h3'], 'restarted': ['h2', 'h1', 'h3']}, driver.roll('broker', ['h1', 'h2', 'h3'], ['h2']))
        driver.roll('controller', ['h1'], [])
        self.assertEqual([True, False], ['--parallel=2' in command for command in self.commands])

    def test_an_interrupted_drain_does_not_block_the_controllers(self):
        driver = self.cluster({})
        write(driver.state.progress_file('broker'), 'h1=done\nh2=begun\n')
        driver.roll('controller', ['h1', 'h3'], [])
        self.assertEqual('undrain --machine h2', self.commands[0])
        self.assertEqual(2, len(self.commands))

    def test_each_server_must_present_its_current_certificate(self):
        driver = self.cluster({}, numbers=[1])
        certificate = driver.state.secured / 'controller-n1/cert.pem'
        for holder in ('controller-n1', 'namesrv', 'group-C-a'):
            write(driver.state.secured / holder / 'cert.pem', '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n')
        with mock.patch.object(cluster, 'presented_certificate', side_effect=[*fingerprints(certificate), 'old', ConnectionRefusedError()]):
            name_server, broker = driver._stale_certificates()
        self.assertIn('h1:9876 does not present', name_server)
        self.assertIn('no certificate from h1:10911', broker)

    def test_a_central_setting_with_another_value_is_reported(self):
        central = [{'key': key, 'value': value, 'cluster': 'C', 'group': group} for key, value, group in (
            ('same', 'true', None), ('other', '2', None), ('unlisted', '1', None), ('same', 'false', 'foreign'), ('own', '2', 'a'))]
        warnings = self.cluster({'settings': central}, broker_settings={'same': True, 'other': 1, 'own': 1})._overridden_settings()
        self.assertEqual({'other of C', 'own of a'}, {' '.join(warning.split()[3:6]) for warning in warnings})
