#!/usr/bin/env python3
"""Keep PostgreSQL tables of the net paid and of promises, from the events of a ledger.

    python3 table.py nats://127.0.0.1:4222 TOKEN "host=127.0.0.1 dbname=shop user=me"

Needs psycopg2 (Debian: python3-psycopg2). An event that comes twice changes nothing.
After the ledger is restored or goes live, rebuild both tables: see docs/events.md.
"""

import sys

import psycopg2
from events import events

TABLES = """
CREATE TABLE IF NOT EXISTS net_paid (id uuid PRIMARY KEY, source text, day date, reason text, requester text, amount numeric, currency text);
CREATE TABLE IF NOT EXISTS promises (promise text PRIMARY KEY, source text, standing text, revision bigint)"""
NET = """INSERT INTO net_paid VALUES (%(id)s, %(source)s, %(bookingday)s, %(reason)s, %(requester)s, %(netamount)s, %(currency)s)
  ON CONFLICT DO NOTHING"""
STANDING = """INSERT INTO promises VALUES (%(promise)s, %(source)s, %(standing)s, %(revision)s) ON CONFLICT (promise)
  DO UPDATE SET standing = excluded.standing, revision = excluded.revision WHERE promises.revision < excluded.revision"""


def main(url, token, database):
    tables = psycopg2.connect(database)
    with tables, tables.cursor() as rows:
        rows.execute(TABLES)
    for event, done in events(url, token, name="tables"):
        with tables, tables.cursor() as rows:  # committed before the event counts as dealt with
            if "netamount" in event:
                rows.execute(NET, event)
            if "standing" in event:
                rows.execute(STANDING, event)
            if "merged" in event:
                rows.execute(STANDING, {**event, "promise": event["merged"], "standing": "merged"})
        done()


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit('usage: table.py nats://HOST:PORT TOKEN "host=… dbname=… user=…"')
    main(*sys.argv[1:4])
