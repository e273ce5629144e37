"""Evaluate the streams that ran during an operation, and print the result as JSON.

usage: streams.py END FILE...     END: when the streams were stopped, in seconds since 1970
                                  FILE: the output of ping -D (its name ends in -pings or -outside),
                                  conversation.py (-conversation) or writes.py (-writes); missing files are skipped

`still` is the longest time in seconds without a reply.
"""

import json
import re
import sys
from pathlib import Path

END = float(sys.argv[1])


def still(times):
    return round(max((later - earlier for earlier, later in zip(times, [*times[1:], END])), default=float("inf")), 2)


def pings(text):
    sent = int(re.search(r"(\d+) packets transmitted", text)[1])
    answers = {
        int(number): float(at) for at, number in re.findall(r"^\[([\d.]+)\] \d+ bytes.* icmp_seq=(\d+) ", text, re.M)
    }
    # The reply to the last one may have been on its way when the stream stopped.
    lost = [number for number in range(1, sent) if number not in answers]
    return {"sent": sent, "lost": len(lost), "which": lost, "still": still(list(answers.values()))}


def conversation(text):
    times = [float(line) for line in text.split() if line != "cut"]
    return {"answers": len(times), "cuts": text.count("cut"), "still": still(times)}


def writes(text):
    history = [json.loads(line) for line in text.splitlines()]
    done = [write for write in history if write["done"]]
    return {
        "acknowledged": [write["name"] for write in done],
        "failed": [write for write in history if not write["done"]],
        "still": still([write["time"] for write in done]),
    }


judges = {
    "pings": ("packets", pings),
    "outside": ("outside", pings),
    "conversation": ("conversation", conversation),
    "writes": ("writes", writes),
}
judged = {}
for path in map(Path, sys.argv[2:]):
    if path.exists():
        name, judge = judges[path.name.rpartition("-")[2]]
        judged[name] = judge(path.read_text())
print(json.dumps(judged))
