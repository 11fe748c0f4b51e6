"""Tests how the playbook calls a machine's script. A stand-in for that script records its arguments."""
from unittest import mock

from playbook_case import PlaybookCase

from mqcontroller import installer
from mqcontroller.system import Failure, read


class InstallerTest(PlaybookCase):
    def setUp(self):
        super().setUp()
        (self.desk / 'run').mkdir()
        (self.desk / 'releases/rocketmq-1').mkdir(parents=True)
        places = mock.patch.multiple(installer, SCRATCH=self.desk / 'run', RELEASES=self.desk / 'releases', remove=mock.DEFAULT)
        places.start()
        self.addCleanup(places.stop)

    def installer(self, script: str = '', **plan: object) -> installer.Installer:
        plan = {'archives': {'mqcontroller-2': 'm.tar', 'rocketmq-1': 'r.zip'}, 'packages': [], 'interrupted': [], 'snapshot': '', **plan}
        contents = {'install': f'echo "$*" >> {self.desk}/calls\n{script}', 'files/namesrv/key.pem': 'secret'}
        return installer.Installer(self.inventory(second_group='b').machines[0], plan, contents)

    def calls(self) -> 'list[str]':
        return read(self.desk / 'calls').splitlines()

    def test_only_a_missing_release_is_uploaded(self):
        self.assertEqual({'m.tar': '/opt/.mqcontroller-2.archive'}, self.installer().compare()['uploads'])
        self.installer().prepare()
        self.assertIn('--adopt-store --release rocketmq-1 --only software /opt/.mqcontroller-2.archive', self.calls()[-1])

    def test_new_files_for_a_running_service_need_no_turn(self):
        result = self.installer('echo write /etc/mqcontroller/namesrv/cert.pem').start('namesrv')
        self.assertEqual((True, []), (result['changed'], result['outdated']))

    def test_an_outdated_or_interrupted_service_waits_for_its_turn(self):
        for machine in (self.installer('echo outdated mqbroker2'), self.installer(interrupted=['mqbroker2'])):
            self.assertEqual(['restart mqbroker2'], machine.compare()['changes'])
            result = machine.start('broker')
            self.assertEqual((False, ['h1']), (result['changed'], result['outdated']))
        self.assertNotIn('--restart', ' '.join(self.calls()).split())
        self.assertRaises(Failure, self.installer('echo outdated mqbroker2').verify)

    def test_brokers_start_before_the_restored_controllers(self):
        machine = self.installer('echo restore mqcontroller', snapshot='saved')
        self.assertEqual(installer.SNAPSHOT, machine.compare()['uploads']['saved'])
        machine.prepare()
        self.assertIn(f'--restore {installer.SNAPSHOT} --only mqbroker --only mqbroker2 --restart-idle --wait 0', self.calls()[-1])

    def test_a_failed_script_is_reported_and_leaves_no_secret(self):
        with self.assertRaisesRegex(Failure, 'the mode is 600.*on h1'):
            self.installer('stat -c "the mode is %a" "${0%/*}/files/namesrv/key.pem" >&2; exit 4').restart('namesrv')
        self.assertEqual([], list((self.desk / 'run').iterdir()))
