"""Calls each application once a second, and prints its answers. Arguments: the key of the hashes, and the hosts."""

import json
import os
import sys
import threading
import time
import urllib.request


def call(app):
    while True:
        try:
            answer = json.load(urllib.request.urlopen(f"http://{app}.svc.cluster.local.:8080/ready?{sys.argv[1]}", timeout=20))
        except Exception as error:
            answer = {"error": repr(error)}
        os.write(1, (json.dumps({"app": app, "at": time.time() * 1000, **answer}) + "\n").encode())
        time.sleep(1)


for host in sys.argv[2:]:
    threading.Thread(target=call, args=[host]).start()
