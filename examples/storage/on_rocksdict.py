from rocksdict import Rdict, WriteOptions

options = WriteOptions()
options.sync = True
database = Rdict("db")
database.set_write_options(options)


def add(number):
    database.put(number, True)


def read():
    return list(database.keys())


def compact():
    database.flush()
