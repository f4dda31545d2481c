import os

import turso

database = turso.connect("db", isolation_level=None)


def query(statement):
    return database.execute(statement).fetchall()


query("pragma synchronous = full")
query("create table if not exists numbers (number integer primary key, padding blob)")


def add(number):
    # The padding spreads the rows over several pages.
    query(f"insert into numbers values ({number}, zeroblob(2000))")


def read():
    return [number for (number,) in query("select number from numbers")]


def compact():
    query(f"pragma wal_checkpoint({os.environ.get('CHECKPOINT', 'truncate')})")
