#!/usr/bin/env python3
"""Take a merchant's events from an Amends ledger, with Python alone.

    WEBHOOK_SECRET=whsec_… python3 webhook.py 127.0.0.1 8080

prints the payouts that were paid. Put something with TLS in front of it: the ledger calls
https.
"""

import base64
import hashlib
import hmac
import json
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TOLERANCE = 5 * 60  # seconds that clocks may differ, and a request may be on its way


def signed(secret, headers, body):
    """Tell whether a body is the ledger's, as Standard Webhooks say."""
    event, sent = headers.get("webhook-id", ""), headers.get("webhook-timestamp", "")
    if not event or not sent.isdecimal() or abs(time.time() - int(sent)) > TOLERANCE:
        return False
    key = base64.b64decode(secret.removeprefix("whsec_"))
    mine = hmac.new(key, f"{event}.{sent}.".encode() + body, hashlib.sha256).digest()
    wanted = "v1," + base64.b64encode(mine).decode()
    # There are two signatures while the secret changes.
    return any(hmac.compare_digest(wanted.encode(), one.encode()) for one in headers.get("webhook-signature", "").split())


def handle(event):
    """Do the work. The same event may come again: what must happen once is stored under its
    id, in the same transaction as the work."""
    if "netamount" in event:  # money went out, or came back
        print(event["subject"].removeprefix("payouts/"), event["netamount"], event["currency"], flush=True)
    if event.get("standing") == "unpaid":
        print(event["promise"], "is unpaid", flush=True)


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(min(int(self.headers.get("Content-Length", 0)), 1 << 20))
        if not signed(os.environ["WEBHOOK_SECRET"], self.headers, body):
            self.answer(401)
            return
        try:
            handle(json.loads(body))
        except Exception as problem:  # the event comes again
            print(problem, file=sys.stderr)
            self.answer(500)
            return
        self.answer(204)

    def answer(self, status):
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    server = ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Receiver)
    print(f"listening on http://{server.server_address[0]}:{server.server_address[1]}", file=sys.stderr, flush=True)
    server.serve_forever()
