#!/usr/bin/env python3
"""Follow the events of an Amends ledger over HTTP, with the standard library alone.

    python3 events.py http://127.0.0.1:8787 TOKEN

prints every event of history once, in order, one per line, and then waits for new ones.
table.py shows how to keep a table with batches().
"""

import http.client
import json
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

POSITION_GONE = {"POSITION_LOST", "POSITION_AHEAD", "POSITION_UNKNOWN"}


def fetch(url, token, cursor):
    """Return the next events after a cursor, and the epoch that they belong to."""
    position, event, epoch = cursor.split(" ") if cursor else ("0", "", "")
    query = {"format": "cloudevents", "limit": 500, "after": int(position)} | ({"after_event": event} if event else {})
    request = urllib.request.Request(f"{url.rstrip('/')}/v1/events?{urllib.parse.urlencode(query)}", headers={"Ledger-Epoch": epoch} if epoch else {})
    request.add_unredirected_header("Authorization", "Bearer " + token)
    with urllib.request.urlopen(request, timeout=60) as response:
        lines = response.read().splitlines()
        return [json.loads(line) for line in lines if line], response.headers.get("Ledger-Epoch", "")


def batches(url, token, cursor="", follow=True):
    """Yield (reset, events, cursor) for ever. Store the cursor in the transaction that applies the events.

    If reset is true, first delete all that you have built: the events start from the beginning of history.
    That happens for an empty cursor, after a restore, and after the ledger has gone live.

    With follow=False, it ends when it has caught up, and raises an error instead of waiting for the server.
    """
    if urllib.parse.urlsplit(url).scheme not in ("http", "https"):
        sys.exit(f"invalid URL {url}: use the server's HTTP address, such as http://127.0.0.1:8787")
    while True:
        events = []
        try:
            events, epoch = fetch(url, token, cursor)
            if not events and not follow:
                return
        except urllib.error.HTTPError as error:
            problem = json.load(error) if "json" in error.headers.get("Content-Type", "") else {}
            if problem.get("code") in POSITION_GONE:
                cursor = ""
            elif not follow:
                raise
            elif error.code < 500 and error.code not in (408, 429):  # such as a token that a restore has revoked
                sys.exit(f"{error}: {problem.get('detail', '')}")
        except (OSError, http.client.HTTPException) as error:
            if not follow:
                raise
            print(f"{url}: {error}; trying again", file=sys.stderr)
        if not events:
            time.sleep(1)
            continue
        reset, cursor = not cursor, f"{events[-1]['sequence']} {events[-1]['id']} {epoch}"
        yield reset, events, cursor


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit("usage: events.py http://HOST:PORT TOKEN")
    for reset, events, _ in batches(sys.argv[1], sys.argv[2]):
        if reset:
            print("history starts here: discard any earlier events", file=sys.stderr)
        for event in events:
            print(json.dumps(event, ensure_ascii=False), flush=True)
