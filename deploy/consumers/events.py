#!/usr/bin/env python3
"""Follow the events of an Amends ledger over NATS JetStream, with Python alone.

    python3 events.py nats://127.0.0.1:4222 TOKEN

prints an event a line. The server remembers how far the consumer NAME has come, so a
program that was away goes on where it stopped. An event can come twice (its id is then
the same), and never before an older one of the same merchant.
"""

import json
import socket
import ssl
import sys
import uuid
from urllib.parse import urlsplit

STREAM = "AMENDS_EVENTS"


class Connection:
    """What a consumer needs of the NATS client protocol."""

    def __init__(self, url, token):
        address = urlsplit(url)
        if not address.hostname:  # this machine would be called, and get the token
            raise ValueError(f"invalid NATS URL {url}: use one such as nats://127.0.0.1:4222")
        self.socket = socket.create_connection((address.hostname, address.port or 4222), timeout=60)
        self.file = self.socket.makefile("rb")
        info = json.loads(self.file.readline().split(b" ", 1)[1])
        if info.get("tls_required") or address.scheme == "tls":
            self.socket = ssl.create_default_context().wrap_socket(self.socket, server_hostname=address.hostname)
            self.file = self.socket.makefile("rb")
        self.inbox = "_INBOX." + uuid.uuid4().hex
        hello = {"auth_token": token, "verbose": False, "pedantic": False, "headers": True, "no_responders": True, "protocol": 1,
                 "lang": "python", "version": "1", "name": "events.py"}
        self.send(f"CONNECT {json.dumps(hello)}\r\nSUB {self.inbox}.* 1\r\n".encode())

    def send(self, data):
        self.socket.sendall(data)

    def publish(self, subject, body=b"", reply=""):
        self.send(f"PUB {subject} {reply} {len(body)}\r\n".encode() + body + b"\r\n")

    def receive(self):
        """The next message: where an answer to it goes, its headers' first line, its body."""
        while True:
            line = self.file.readline()
            if not line:
                raise ConnectionError("the server ended the connection")
            words = line.split()
            if words[0] == b"PING":
                self.send(b"PONG\r\n")
            elif words[0] == b"-ERR":
                raise ConnectionError(line.decode().strip())
            elif words[0] in (b"MSG", b"HMSG"):
                headers = int(words[-2]) if words[0] == b"HMSG" else 0
                message = self.file.read(int(words[-1]) + 2)[:-2]
                sizes = 2 if headers else 1
                reply = words[3].decode() if len(words) - sizes == 4 else ""
                return reply, message[:headers].split(b"\r\n")[0].decode(), message[headers:]

    def ask(self, subject, question):
        self.publish(subject, json.dumps(question).encode(), self.inbox + ".answer")
        answer = json.loads(self.receive()[2] or b"{}")
        if "error" in answer:
            raise RuntimeError(f"{subject}: {answer['error']['description']}")
        return answer


def events(url, token, name, subject="amends.events.>", batch=100):
    """Yield each event with a function that says it is dealt with."""
    nats = Connection(url, token)
    nats.ask(f"$JS.API.CONSUMER.DURABLE.CREATE.{STREAM}.{name}", {"stream_name": STREAM, "config": {
        "durable_name": name, "deliver_policy": "all", "ack_policy": "explicit", "filter_subject": subject, "max_ack_pending": batch}})
    while True:
        nats.publish(f"$JS.API.CONSUMER.MSG.NEXT.{STREAM}.{name}", json.dumps({"batch": batch, "expires": 30_000_000_000}).encode(),
                     nats.inbox + ".next")
        for _ in range(batch):
            reply, status, body = nats.receive()
            if not reply:  # no more for now: the status says why
                if "408" not in status and "404" not in status:
                    raise ConnectionError(status)
                break
            yield json.loads(body), lambda reply=reply: nats.publish(reply, b"+ACK")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit("usage: events.py nats://HOST:PORT TOKEN")
    try:
        for event, done in events(sys.argv[1], sys.argv[2], name="events-py"):
            print(json.dumps(event, ensure_ascii=False), flush=True)
            done()
    except ConnectionError as error:
        sys.exit(f"events.py: {error}. Run it again to resume.")
