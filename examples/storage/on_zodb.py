import ZODB

database = ZODB.DB("Data.fs")


def add(number):
    with database.transaction() as connection:
        connection.root()[number] = True


def read():
    with database.transaction() as connection:
        return list(connection.root())


def compact():
    database.pack()
