"""Reads secrets directly from Vault. It needs only Python.

    vault = Vault(os.environ["VAULT_ADDR"], os.environ["VAULT_ROLE"], os.environ["VAULT_AUTH_MOUNT"])
    api_key = vault.read("parcels/data/carriers")["data"]["api_key"]
    user = vault.read("parcels-db/creds/tracker")  # username and password

Call read whenever you need a value, such as for each new connection. It asks Vault only when its copy is old.
"""

import http.client
import json
import ssl
import threading
import time
import urllib.error
import urllib.request


class Vault:
    """A login with the service account of the pod. Without Vault, values that have not expired stay available."""

    CACHED_SECONDS = 300
    RETRY_SECONDS = 10

    def __init__(self, address, role, mount="kubernetes", folder="/run/vault"):
        self.address, self.role, self.login, self.folder = address, role, f"auth/{mount}/login", folder
        self.tls = ssl.create_default_context(cafile=f"{folder}/ca.crt")
        self.lock = threading.Lock()
        self.token, self.token_ends, self.renew_at = None, 0, 0
        self.copies = {}

    def read(self, path):
        """Returns the data of a secret."""
        data, refresh_at, ends = self.copies.get(path, (None, 0, 0))
        # With a valid copy, nobody waits for the request of another thread.
        if time.monotonic() < refresh_at or not self.lock.acquire(blocking=time.monotonic() >= ends):
            return data
        try:
            data, refresh_at, ends = self.copies.get(path, (None, 0, 0))
            return data if time.monotonic() < refresh_at else self._fetch(path)
        except (OSError, http.client.HTTPException) as error:
            refused = isinstance(error, urllib.error.HTTPError) and error.code in (400, 403, 404)
            if refused or time.monotonic() >= ends:
                self.copies.pop(path, None)
                raise
            self.copies[path] = (data, min(ends, time.monotonic() + self.RETRY_SECONDS), ends)
            return data
        finally:
            self.lock.release()

    def _fetch(self, path):
        self._keep_token()
        try:
            answer = self._request("GET", path)
        except urllib.error.HTTPError as error:
            # The token was revoked, or Vault was restored from a snapshot.
            if error.code != 403:
                raise
            self._log_in()
            answer = self._request("GET", path)
        now = time.monotonic()
        # The password of a static user changes after its ttl.
        copy = (answer["data"], now + min(self.CACHED_SECONDS, answer["data"].get("ttl", self.CACHED_SECONDS)), float("inf"))
        if answer["lease_duration"]:
            # A user of a database ends with its lease, or with the token that created it.
            seconds = min(answer["lease_duration"], self.token_ends - now)
            copy = (answer["data"], now + seconds / 2, now + seconds)
        self.copies[path] = copy
        return answer["data"]

    def _keep_token(self):
        now = time.monotonic()
        if now < self.renew_at:
            return
        remaining = self.token_ends - now
        if remaining > 0:
            try:
                granted = self._request("POST", "auth/token/renew-self", {})["auth"]["lease_duration"]
            except urllib.error.HTTPError:
                granted = 0
            # Near its maximum lifetime, a token cannot gain much.
            if granted > remaining + 1:
                self._set_lifetime(granted)
                return
        self._log_in()

    def _log_in(self):
        with open(f"{self.folder}/token", encoding="utf-8") as file:
            body = {"role": self.role, "jwt": file.read()}
        auth = self._request("POST", self.login, body)["auth"]
        self.token = auth["client_token"]
        self._set_lifetime(auth["lease_duration"])

    def _set_lifetime(self, seconds):
        now = time.monotonic()
        self.renew_at, self.token_ends = now + seconds / 2, now + seconds

    def _request(self, method, path, body=None):
        headers = {"X-Vault-Token": self.token} if self.token else {}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.address}/v1/{path}", data, headers, method=method)
        with urllib.request.urlopen(request, timeout=5, context=self.tls) as response:
            return json.load(response)
