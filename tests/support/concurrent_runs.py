# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run modules concurrently, each in its own process as under Ansible."""

from __future__ import annotations

import multiprocessing
import traceback
from collections.abc import Mapping, Sequence
from multiprocessing.synchronize import Barrier
from typing import Any

from ansible_collections.northbound.ovn.tests.support.runner import ModuleFailed, Result, load, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT

Task = tuple[str, Mapping[str, Any]]


def run_concurrently(playbooks: Sequence[Sequence[Task]], *, fails: str | None = "") -> list[list[Result]]:
    """Run each list of tasks in its own process, start all at the same time, and return the results in the same order.

    Each task must succeed, unless `fails` says otherwise (see `run_module`).
    """
    for name in {name for tasks in playbooks for name, _args in tasks}:
        load(name)  # here, since each process would need longer for this than for its work
    context = multiprocessing.get_context("fork")
    barrier = context.Barrier(len(playbooks))
    queue: multiprocessing.Queue[tuple[int, list[Result] | str]] = context.Queue()
    workers = [
        context.Process(target=_work, args=(number, tasks, fails, barrier, queue))
        for number, tasks in enumerate(playbooks)
    ]
    for worker in workers:
        worker.start()
    results = dict(queue.get(timeout=COMMAND_TIMEOUT) for dummy in workers)
    for worker in workers:
        worker.join()
    failed = [report for report in results.values() if isinstance(report, str)]
    if failed:
        raise AssertionError(f"{len(failed)} of {len(workers)} failed; the first:\n{failed[0]}")
    return [list(results[number]) for number in range(len(workers))]


def _work(
    number: int,
    tasks: Sequence[Task],
    fails: str | None,
    barrier: Barrier,
    queue: multiprocessing.Queue[tuple[int, list[Result] | str]],
) -> None:
    try:
        barrier.wait(EVENT_TIMEOUT)
        queue.put((number, [run_module(name, args, fails=fails) for name, args in tasks]))
    except (ModuleFailed, AssertionError, OSError, RuntimeError):
        queue.put((number, traceback.format_exc()))
