"""Lets the tests import the playbook's steps: python3 -m unittest discover integration-tests/src/test/python"""
import sys
import tempfile
import unittest
from pathlib import Path

HOME = Path(__file__).resolve().parents[4]
sys.path.insert(0, str(HOME / 'conf/ansible/roles/mqcontroller/module_utils'))

from mqcontroller.inventory import Inventory, Machine


class PlaybookCase(unittest.TestCase):
    """Provides an empty workstation, and inventories whose machines each run all three services."""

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
            'java_home': '', 'packages': [], 'state_dir': '', 'cluster': 'C', 'controller_group': 'g', 'operators': ['admin'],
            'wait_minutes': 1, 'restore': '', 'certificate_days': 1, 'renew_certificates': False, 'allow_downtime': False,
            'parallel': 1, 'roll_options': [], 'require_tls': '',
            'controller_dir': f'{self.desk}/controller', 'broker_dir': f'{self.desk}/broker', 'fail_unconfirmed_sends': '',
            **{f'{kind}_settings': {} for kind in ('controller', 'namesrv', 'broker', 'kernel')},
            **{f'{kind}_java_opts': '' for kind in ('controller', 'namesrv', 'broker')},
            **variables}, {'java_home': '', **(found or {})}) for number in numbers])

    def assert_reports(self, text, problems):
        self.assertIn(text, '\n'.join(problems))
