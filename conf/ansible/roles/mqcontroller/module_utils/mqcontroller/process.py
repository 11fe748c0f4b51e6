"""Asks systemd and the kernel what a service is running."""
import contextlib
import glob
import os

from .system import parse_settings, read, run

TCP_LISTEN = '0A'


def listeners():
    """Returns the port of each listening socket, by the socket's name in /proc."""
    rows = [line.split() for name in ('tcp', 'tcp6') for line in read(f'/proc/net/{name}').splitlines()[1:]]
    return {f'socket:[{row[9]}]': int(row[1].split(':')[1], 16) for row in rows if row[3] == TCP_LISTEN}


class Process:
    """Holds the state of a service at one moment."""

    def __init__(self, service):
        unit = parse_settings(run('systemctl', 'show', '--property=ActiveState,MainPID,FragmentPath', service.unit))
        self.pid = int(unit['MainPID'])
        self.running = self.pid != 0 and unit['ActiveState'] == 'active'
        self.unit_file = unit.get('FragmentPath')

    def ports(self):
        files = set()
        for descriptor in glob.glob(f'/proc/{self.pid}/fd/*'):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                files.add(os.readlink(descriptor))
        return {port for name, port in listeners().items() if name in files}
