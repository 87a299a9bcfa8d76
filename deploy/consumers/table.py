#!/usr/bin/env python3
"""Keep PostgreSQL tables of the net paid and of promises, from the events of a ledger.

    python3 table.py http://127.0.0.1:8787 TOKEN "host=127.0.0.1 dbname=shop user=me"

Needs events.py beside it, and psycopg2 (Debian: python3-psycopg2). Run one process per database.
It starts over by itself after a restore, and when the ledger goes live. To rebuild, stop it, drop
or empty the tables, and start it again. For real money and real customers, query WHERE NOT is_test.
"""

import sys

import psycopg2
from events import batches

TABLES = """
CREATE TABLE IF NOT EXISTS net_paid (id uuid PRIMARY KEY, source text, day date, reason text, requester text, amount numeric, currency text);
CREATE TABLE IF NOT EXISTS promises (promise text PRIMARY KEY, source text, standing text);
ALTER TABLE net_paid ADD COLUMN IF NOT EXISTS is_test boolean;
ALTER TABLE promises ADD COLUMN IF NOT EXISTS is_test boolean;
CREATE TABLE IF NOT EXISTS feed_cursor (value text)"""
# A cursor counts only while both tables have complete rows, so emptying either one rebuilds both.
CURSOR = "SELECT value FROM feed_cursor WHERE EXISTS (SELECT 1 FROM net_paid) AND EXISTS (SELECT 1 FROM promises WHERE is_test IS NOT NULL)"
NET = "INSERT INTO net_paid VALUES (%(id)s, %(source)s, %(bookingday)s, %(reason)s, %(requester)s, %(netamount)s, %(currency)s, %(is_test)s)"
STANDING = """INSERT INTO promises (promise, source, standing, is_test) VALUES (%(promise)s, %(source)s, %(standing)s, %(is_test)s)
  ON CONFLICT (promise) DO UPDATE SET standing = excluded.standing, is_test = excluded.is_test"""


def apply(rows, event):
    event["is_test"] = not event["livemode"] and event.get("entry") != "backfill"
    if "netamount" in event:
        rows.execute(NET, event)
    if "standing" in event:
        rows.execute(STANDING, event)
    if "merged" in event:
        rows.execute(STANDING, {**event, "promise": event["merged"], "standing": "merged"})


def main(url, token, database):
    tables = psycopg2.connect(database)
    with tables, tables.cursor() as rows:
        rows.execute(TABLES)
        rows.execute(CURSOR)
        (stored,) = rows.fetchone() or ("",)
    for reset, events, cursor in batches(url, token, stored):
        with tables, tables.cursor() as rows:  # one transaction, so each event counts once
            if reset:
                rows.execute("DELETE FROM net_paid; DELETE FROM promises")
            for event in events:
                apply(rows, event)
            rows.execute("DELETE FROM feed_cursor")
            rows.execute("INSERT INTO feed_cursor VALUES (%s)", (cursor,))


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit('usage: table.py http://HOST:PORT TOKEN "host=… dbname=… user=…"')
    main(*sys.argv[1:])
