"""Holds the steps of the role's two modules. They need only the standard library of Python 3.6.

On a machine:        inspection reads it, and installer changes it. Both ask its process what it runs.
On the workstation:  checks judges the inspections, state keeps the secrets, plan renders the files, and cluster drives mqctl.
"""
