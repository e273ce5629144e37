# Written by the Ansible role northbound.ovn.ovn_northd.
import os
import sys

sys.path.insert(0, os.path.dirname(__file__))

from ovn_watcher.service import main

main(sys.argv[1:])
