"""Holds the steps of the role's two modules. They need only the standard library of Python 3.6.

On a machine:        inspection reads it, and installer runs the script of its generated directory.
On the workstation:  checks judges the inspections, and state keeps the secrets. inputs translates the inventory for "mqctl security",
                     plan runs that command, and tools writes the operator's programs. cluster drives mqctl, and probes asks servers.
"""
