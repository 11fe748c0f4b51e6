"""Describes this ansible-playbook: its process id, and a private directory that it deletes when it exits."""
import multiprocessing

from ansible import constants
from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):
    def run(self, terms, variables=None, **kwargs):
        # Tasks run in short-lived children.
        process = multiprocessing.parent_process() or multiprocessing.current_process()
        return [{'pid': process.pid, 'scratch': constants.DEFAULT_LOCAL_TMP}]
