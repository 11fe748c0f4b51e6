"""Returns the process id of this ansible-playbook. Tasks run in its short-lived children."""
import multiprocessing

from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):
    def run(self, terms, variables=None, **kwargs):
        return [str((multiprocessing.parent_process() or multiprocessing.current_process()).pid)]
