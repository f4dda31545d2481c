import sqlite3

database = sqlite3.connect("db", isolation_level=None)
database.execute("pragma journal_mode = wal")
database.execute("pragma synchronous = extra")
database.execute("create table if not exists numbers (number integer primary key)")


def add(number):
    database.execute("insert into numbers values (?)", [number])


def read():
    return [number for (number,) in database.execute("select number from numbers")]


def compact():
    database.execute("pragma wal_checkpoint(truncate)")
