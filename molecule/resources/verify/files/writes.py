"""Create ports one after the other with the collection's module, and print the result of each as a line of JSON.

usage: PYTHONPATH=modules.zip writes.py OPTIONS     the options of logical_switch_port, as JSON; a number is appended to
the name

A failed write is not repeated, so the output shows which writes the database has acknowledged.
"""

import contextlib
import io
import itertools
import json
import sys
import time

from ansible.module_utils import basic
from ansible_collections.northbound.ovn.plugins.modules import logical_switch_port

PAUSE = 0.2  # seconds


def write(options):
    """Run the module as Ansible does: options in as JSON, one JSON object out."""
    basic._ANSIBLE_ARGS = json.dumps({"ANSIBLE_MODULE_ARGS": options}).encode()
    basic._ANSIBLE_PROFILE = "legacy"
    output = io.StringIO()
    with contextlib.redirect_stdout(output), contextlib.suppress(SystemExit):
        logical_switch_port.main()
    return json.loads(output.getvalue())


given = json.loads(sys.argv[1])
for number in itertools.count():
    name = f"{given['name']}-{number}"
    result = write({**given, "name": name})
    done = not result.get("failed")
    print(json.dumps({"name": name, "time": round(time.time(), 3), "done": done, "msg": result.get("msg")}), flush=True)
    time.sleep(PAUSE)
