"""Tests what the playbook gives to "mqctl security update"."""
import shlex
import shutil
from unittest import mock

from playbook_case import PlaybookCase

from mqcontroller import checks, plan
from mqcontroller.inputs import Inputs, recommended_settings
from mqcontroller.inventory import Inventory
from mqcontroller.system import Failure, parse_settings, write


def inputs(inventory: Inventory, archive: str = 'not-downloaded') -> Inputs:
    return Inputs(inventory, recommended_settings(inventory, archive))


def words(inventory: Inventory, *archive: str) -> 'dict[str, str]':
    """Returns the words of the first machine."""
    line = inputs(inventory, *archive).machines().splitlines()[0]
    return dict(word.partition('=')[::2] for word in shlex.split(line)[1:])


class PlanTest(PlaybookCase):
    def old_release(self, kind: str = 'gztar') -> str:
        write(self.desk / 'old/conf/broker-safe.conf', 'allAckInSyncStateSet = true\nminInSyncReplicas = 2\n')
        return shutil.make_archive(self.desk / 'release', kind, self.desk, 'old')

    def options(self, **variables: object) -> 'list[str]':
        with mock.patch.object(plan, 'attempt', return_value=mock.Mock(returncode=0, stdout='{"changed": []}')) as run:
            plan.generate(inputs(self.inventory(**variables)), self.desk, self.desk / 'secured')
        return list(map(str, run.call_args.args))

    def test_the_order_of_hosts_changes_nothing(self):
        first, second = inputs(self.inventory()), inputs(self.inventory([3, 1, 2]))
        for file in (Inputs.controller_conf, Inputs.broker_conf, Inputs.machines):
            self.assertEqual(file(first), file(second))

    def test_a_replacement_changes_only_the_lists_of_a_survivor(self):
        before, after = self.inventory(zone='z'), self.inventory([1, 2, 4], zone='z')
        self.assertEqual({'broker.namesrvAddr'}, {key for key, _ in words(before).items() ^ words(after).items()})
        old, new = (parse_settings(inputs(inventory).controller_conf()) for inventory in (before, after))
        self.assertEqual({'controllerDLegerPeers', 'controllerZones'}, {key for key, _ in old.items() ^ new.items()})
        self.assertEqual('h1:9876;h2:9876;h4:9876', inputs(after).central_namesrv_addr)

    def test_the_inventory_may_name_further_name_servers(self):
        self.assertEqual('h1:9876;dr:9876', inputs(self.inventory(broker_settings={'namesrvAddr': 'h1:9876;dr:9876'})).central_namesrv_addr)

    def test_brokers_without_a_central_list_restart_for_a_new_name_server(self):
        own_list = {'second_group': 'b', 'second_broker_settings': {'namesrvAddr': 'dr:9876'}}
        for variables, archive in ((own_list, 'not-downloaded'), ({}, self.old_release())):
            before, after = self.inventory(**variables), self.inventory([1, 2, 4], **variables)
            self.assertEqual('', inputs(after, archive).central_namesrv_addr)
            self.assertNotEqual(words(before, archive)['broker-java-opts'], words(after, archive)['broker-java-opts'])

    def test_a_second_broker_has_its_own_port_and_store(self):
        inventory = self.inventory([1, 2], second_group='b', broker_settings={'maxMessageSize': 7})
        self.assertEqual([], list(checks.inventory_problems(inventory)))
        self.assertEqual(['h1:10921', 'h2:10921'], [broker.endpoint for broker in inventory.replicas('b')])
        found = words(inventory)
        self.assertEqual(['b', '10921', f'{self.desk}/second/store', '7'],
                         [found[f'broker2{key}'] for key in ('', '.listenPort', '.storePathRootDir', '.maxMessageSize')])
        self.assertLessEqual(words(self.inventory([1, 2], broker_settings={'maxMessageSize': 7})).items(), found.items())

    def test_a_value_stays_one_word(self):
        options = '-Da="b c" -Dd=e\\f #g'
        self.assertEqual(options, words(self.inventory(broker_java_opts=options))['broker-java-opts'])

    def test_a_block_scalar_becomes_one_line(self):
        self.assertEqual('-Xms1g -Xmx1g', words(self.inventory(broker_java_opts='-Xms1g\n-Xmx1g\n'))['broker-java-opts'])

    def test_the_inventory_has_the_whole_list_of_kernel_settings(self):
        found = words(self.inventory(kernel_settings={'vm.swappiness': 0}))
        self.assertEqual(('0', ''), (found['sysctl.vm.swappiness'], found['sysctl.vm.max_map_count']))

    def test_a_generated_key_is_ignored_with_a_warning(self):
        inventory = self.inventory(broker_settings={'useTLS': False, 'replicationTls': 'permissive'})
        self.assertNotIn('broker.useTLS', words(inventory))
        self.assertEqual('permissive', words(inventory)['broker.replicationTls'])
        self.assertEqual(['useTLS,'], [warning.split()[3] for warning in inputs(inventory).warnings()])

    def test_founders_and_restored_controllers_join_no_cluster(self):
        def found(**settings: str) -> dict:
            return {'services': {'controller': {'settings': {'controllerDLegerSelfId': 'n1', **settings}}}}

        joined = found(controllerInitialClusterState='existing')
        for variables, founds in (({}, False), ({'found': found()}, True), ({'found': joined}, False),
                                  ({'found': joined, 'restore': 'f'}, True)):
            self.assertEqual(founds, 'controller.controllerInitialClusterState' in words(self.inventory(**variables)))

    def test_no_broker_goes_straight_between_off_and_enforcing(self):
        def check(mode: str, next_mode: str) -> None:
            found = {'services': {'broker': {'settings': {'replicationTls': mode}, 'running': True}}}
            plan.check_replication_tls(self.inventory(found=found).brokers[0], {'replicationTls': next_mode})

        for modes in (('off', 'permissive'), ('permissive', 'enforcing'), ('enforcing', 'permissive')):
            check(*modes)
        for modes in (('off', 'enforcing'), ('enforcing', 'off'), ('enforcing', 'false')):
            self.assertRaises(Failure, check, *modes)

    def test_only_the_inventory_changes_whether_clients_need_tls(self):
        for wanted, options in (('', []), (True, ['--require-tls']), (False, ['--no-require-tls'])):
            self.assertEqual(options, [word for word in self.options(require_tls=wanted) if word.endswith('require-tls')])

    def test_certificates_that_are_not_due_are_renewed_only_on_request(self):
        self.assertNotIn('--renew', self.options())
        self.assertIn('--renew', self.options(renew_certificates=True))

    def test_brokers_inherit_the_defaults_of_the_agent(self):
        for inventory in (self.inventory([1, 2]), self.inventory()):
            keys = {*parse_settings(inputs(inventory).broker_conf()), *(key for key in words(inventory) if key.startswith('broker.'))}
            self.assertEqual({'killFrozenBroker'}, {key for key in keys if not key.endswith(('Name', 'Addr', 'IP1', 'IP2', 'Dir', 'Mode'))})

    def test_an_inventory_still_chooses_whether_unconfirmed_sends_fail(self):
        for wanted, value in ((False, 'false'), (True, 'true')):
            self.assertEqual(value, words(self.inventory(fail_unconfirmed_sends=wanted))['broker.failUnconfirmedSends'])

    def test_an_older_release_gets_its_own_recommended_settings(self):
        for archive in map(self.old_release, ('gztar', 'zip')):
            for inventory, minimum in ((self.inventory([1, 2]), '1'), (self.inventory(), '2')):
                self.assertEqual('true', parse_settings(inputs(inventory, archive).broker_conf())['allAckInSyncStateSet'])
                self.assertEqual(minimum, words(inventory, archive)['broker.minInSyncReplicas'])
        self.assertRaises(Failure, inputs, self.inventory(), self.desk / 'old/conf/broker-safe.conf')
