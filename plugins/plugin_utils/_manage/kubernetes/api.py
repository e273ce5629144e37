# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the objects of a cluster, and write the status of Services and Events.

Of the client library, only the kubeconfig and the connection pool are used: its classes are slow and lack the fields of
newer servers, and its functions for requests differ between its releases.
"""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any, Optional
from urllib.parse import urlencode

from .objects import KINDS, OPTIONAL, Object, reduced
from .settings import OWNER, Unusable

WATCH = 60  # seconds of one watch; a server that is silent for much longer is lost
RETRY = 2  # seconds after an error
RETRY_MISSING = 15  # seconds until a missing definition is looked for again


class ApiError(Unusable):
    """A request has failed. `status` is that of HTTP, or 0."""

    def __init__(self, text: str, status: int = 0) -> None:
        super().__init__(text)
        self.status = status


class Api:
    """The API server of a kubeconfig."""

    def __init__(self, kubeconfig: str) -> None:
        import kubernetes  # only central hosts have these
        import urllib3

        configuration = kubernetes.client.Configuration()
        try:
            kubernetes.config.load_kube_config(kubeconfig, client_configuration=configuration, persist_config=False)
        except Exception as error:  # noqa: BLE001 - the library raises anything, and its text can quote a secret
            remedy = (
                "check it with kubectl; it must contain its certificates, as kubectl config view --flatten prints it"
            )
            raise Unusable(
                f"ovn_kubernetes_kubeconfig: is not a valid kubeconfig ({type(error).__name__}); {remedy}"
            ) from None
        configuration.retries = False
        configuration.connection_pool_maxsize = len(KINDS) + 1
        self._configuration = configuration
        self._pool = kubernetes.client.rest.RESTClientObject(configuration).pool_manager
        self._timeout = urllib3.Timeout
        self._errors = (urllib3.exceptions.HTTPError, OSError, ValueError)

    @contextmanager
    def _answer(self, method: str, path: str, body: Any = None, seconds: int = 30, **query: Any) -> Iterator[Any]:
        place = self._configuration.host + path
        url = f"{place}?{urlencode(query)}" if query else place
        data = None if body is None else json.dumps(body)
        timeout = self._timeout(connect=5, read=seconds)
        try:
            with self._pool.request(
                method, url, body=data, headers=self._headers(method), timeout=timeout, preload_content=False
            ) as answer:
                if not 200 <= answer.status < 300:
                    raise ApiError(
                        f"{method} {place}: {answer.status} {answer.reason}; {_remedy(answer.status)}", answer.status
                    )
                yield answer
        except self._errors as error:
            reason = " ".join(str(error).split())[-200:]
            raise ApiError(f"{method} {place}: {reason}; check the API server") from None

    def _headers(self, method: str) -> dict[str, str]:
        headers = {
            "User-Agent": OWNER,
            "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json",
        }
        token = self._configuration.auth_settings().get("BearerToken")  # the library renews one that has expired
        if token:
            headers["Authorization"] = token["value"]
        return headers

    def call(self, method: str, path: str, body: Any = None) -> Any:
        """Send a request, and return the answer."""
        with self._answer(method, path, body) as answer:
            return json.loads(answer.data)

    def watch(self, path: str, version: int) -> Iterator[Any]:
        """Return the events after a version, until the server ends the watch."""
        with self._answer(
            "GET",
            path,
            None,
            WATCH + 15,
            watch="true",
            resourceVersion=version,
            allowWatchBookmarks="true",
            timeoutSeconds=WATCH,
        ) as answer:
            yield from map(json.loads, answer)

    def publish(self, service: Object, address: Optional[str]) -> None:
        """Write the address of a LoadBalancer into its status."""
        metadata = service["metadata"]
        body = {
            "metadata": {"uid": metadata["uid"]},
            "status": {"loadBalancer": {"ingress": [{"ip": address}] if address else None}},
        }
        self.call("PATCH", f"/api/v1/namespaces/{metadata['namespace']}/services/{metadata['name']}/status", body)

    def create_event(self, refused: Object, text: str) -> None:
        """Create an Event, which kubectl describe shows with the object."""
        about = {key: value for key, value in refused["metadata"].items() if key in ("name", "namespace", "uid")}
        about |= {"apiVersion": KINDS[refused["kind"]][0], "kind": refused["kind"]}
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        event = {
            "metadata": {"generateName": f"{OWNER}-"},
            "involvedObject": about,
            "type": "Warning",
            "reason": "Refused",
            "message": text[:1000],
            "source": {"component": OWNER},
            "firstTimestamp": now,
            "lastTimestamp": now,
        }
        self.call("POST", f"/api/v1/namespaces/{about.get('namespace', 'default')}/events", event)


def _remedy(status: int) -> str:
    if status in (401, 403):
        return "check ovn_kubernetes_kubeconfig, and apply cluster-objects.yml of the role"
    return "check the API server"


class Store:
    """The objects of one kind. `problem` tells why they may be out of date, and is `None` until the first answer."""

    def __init__(self, api: Api, kind: str, changed: threading.Event) -> None:
        version, resource = KINDS[kind]
        self._api = api
        self._kind = kind
        self._changed = changed
        self._path = f"/{'apis' if '/' in version else 'api'}/{version}/{resource}"
        self._objects: dict[str, Object] = {}
        self._version = 0
        self._lock = threading.Lock()  # also held during a list, so that an older state never replaces a newer one
        self.problem: Optional[str] = None

    def objects(self) -> list[Object]:
        """Return the objects, as far as they are known."""
        with self._lock:
            return [*self._objects.values()]

    def read(self) -> int:
        """List the objects, and return their version; 0 if the cluster does not have this kind."""
        with self._lock:
            try:
                answer = self._api.call("GET", self._path)
            except ApiError as error:
                if error.status != 404 or self._kind not in OPTIONAL:
                    raise
                answer = {"items": [], "metadata": {"resourceVersion": 0}}
            objects = {item["metadata"]["uid"]: reduced(self._kind, item) for item in answer["items"]}
            self._version = int(answer["metadata"]["resourceVersion"])
            if objects != self._objects:
                self._objects = objects
                self._changed.set()
            return self._version

    def follow(self) -> None:
        """List and watch for ever."""
        while True:
            try:
                version = self.read()
                self.problem = ""
                pause = RETRY if version else RETRY_MISSING
                while version:
                    version = self.note(self._api.watch(self._path, version), version)
            except ApiError as error:
                is_undefined = error.status == 404 and self._kind in OPTIONAL
                self.problem = "" if is_undefined else str(error)
                pause = RETRY
            time.sleep(pause)  # no event tells when the server is back

    def note(self, events: Iterable[Any], version: int) -> int:
        """Apply the events of a watch. Return the version at which the next one begins; 0 if that has expired."""
        for event in events:
            if event["type"] == "ERROR":
                return 0
            metadata = event["object"]["metadata"]
            version = int(metadata["resourceVersion"])
            with self._lock:
                if event["type"] == "BOOKMARK" or version <= self._version:
                    continue
                current = None if event["type"] == "DELETED" else reduced(self._kind, event["object"])
                if current == self._objects.get(metadata["uid"]):
                    continue
                if current:
                    self._objects[metadata["uid"]] = current
                else:
                    del self._objects[metadata["uid"]]
                self._changed.set()
        return version
