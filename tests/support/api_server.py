# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real API server of Kubernetes with its etcd, on 127.0.0.1. The programs are those of the scenario orchestrators."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.ovsdb import free_port
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

PROGRAMS = CACHE / "orchestrators/bin"


class ApiServer:
    """A cluster without kubelet and controllers. `kubeconfig` has the account of the role ovn_kubernetes."""

    def __init__(self, directory: Path) -> None:
        subprocess.run(
            [
                "uv",
                "run",
                "--no-project",
                "--with",
                "py-rattler",
                ROOT / "molecule/orchestrators/files/install.py",
                PROGRAMS.parent,
            ],
            check=True,
        )
        self._directory, self._port = directory, free_port()
        store, peer = (f"http://127.0.0.1:{free_port()}" for dummy in range(2))
        urls = [f"--listen-client-urls={store}", f"--advertise-client-urls={store}", f"--listen-peer-urls={peer}"]
        self._etcd = Daemon(
            [PROGRAMS / "etcd", f"--data-dir={directory}/etcd", "--unsafe-no-fsync", *urls],
            directory,
            "etcd",
            lambda: True,
        )
        run("openssl", "genrsa", "-out", directory / "tokens.key", "2048")
        (directory / "tokens.csv").write_text("admin,admin,1,system:masters\n")
        self._admin = self._write_kubeconfig("admin")
        options = {
            "etcd-servers": store,
            "bind-address": "127.0.0.1",
            "advertise-address": "127.0.0.1",
            "endpoint-reconciler-type": "none",
            "secure-port": self._port,
            "cert-dir": directory,
            "authorization-mode": "RBAC",
            "disable-admission-plugins": "ServiceAccount",
            "service-cluster-ip-range": "10.96.0.0/16",
            "service-account-issuer": "https://kubernetes.default",
            "service-account-key-file": directory / "tokens.key",
            "service-account-signing-key-file": directory / "tokens.key",
            "token-auth-file": directory / "tokens.csv",
        }
        argv = [PROGRAMS / "kube-apiserver", *(f"--{name}={value}" for name, value in options.items())]
        self.daemon = Daemon(
            argv, directory, "kube-apiserver", lambda: self.kubectl("get", "--raw=/readyz", check=False) == "ok"
        )
        self.kubectl("apply", "--filename", str(ROOT / "roles/ovn_kubernetes/files/cluster-objects.yml"))
        self.kubectl("wait", "--for=condition=Established", "customresourcedefinition/egressips.k8s.ovn.org")
        self.kubeconfig = self._write_kubeconfig(
            self.kubectl("create", "token", "--namespace=kube-system", "northbound-ovn").strip()
        )

    def _write_kubeconfig(self, token: str) -> Path:
        cluster = {
            "server": f"https://127.0.0.1:{self._port}",
            "certificate-authority": str(self._directory / "apiserver.crt"),
        }
        parts = {"cluster": cluster, "user": {"token": token}, "context": {"cluster": "test", "user": "test"}}
        path = self._directory / f"{token[:5]}.kubeconfig"
        path.write_text(
            json.dumps(
                {
                    "current-context": "test",
                    **{f"{name}s": [{"name": "test", name: part}] for name, part in parts.items()},
                }
            )
        )
        return path

    def kubectl(self, *words: str, given: str = "", check: bool = True) -> str:
        """Run kubectl as the administrator."""
        command = [PROGRAMS / "kubectl", f"--kubeconfig={self._admin}", f"--cache-dir={self._directory}/cache", *words]
        done = subprocess.run(
            command, input=given, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
        )
        assert done.returncode == 0 or not check, done.stderr
        return done.stdout

    def create(self, *objects: dict[str, Any]) -> None:
        """Create objects in their order."""
        new = [
            {
                **one,
                "metadata": {
                    key: value for key, value in one["metadata"].items() if key not in ("uid", "creationTimestamp")
                },
            }
            for one in objects
        ]
        self.kubectl(
            "create",
            "--validate=false",
            "--filename=-",
            given=json.dumps({"apiVersion": "v1", "kind": "List", "items": new}),
        )

    def get(self, *words: str) -> Any:
        """Return an object or a list."""
        return json.loads(self.kubectl("get", "--output=json", *words))

    def stop(self) -> None:
        """Stop the daemons."""
        self.daemon.kill()
        self._etcd.kill()
