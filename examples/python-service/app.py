"""An ordinary web service that stores numbers in PostgreSQL. It knows nothing about splitbrain."""
import json
import os
from wsgiref.simple_server import make_server

import psycopg2
from psycopg2.pool import SimpleConnectionPool

READ = "select value from settings where key = %s"
WRITE = "insert into settings values (%s, %s) on conflict (key) do update set value = excluded.value returning value"

pool = SimpleConnectionPool(1, 1, os.environ["DATABASE_URL"])


def query(sql, *parameters):
    connection = pool.getconn()
    try:
        with connection, connection.cursor() as cursor:
            cursor.execute(sql, parameters)
            row = cursor.fetchone()
        return row and row[0]
    finally:
        pool.putconn(connection)


def app(request, respond):
    key = request["PATH_INFO"].lstrip("/")
    try:
        if request["REQUEST_METHOD"] == "PUT":
            value = query(WRITE, key, int(request["wsgi.input"].read(int(request["CONTENT_LENGTH"]))))
        else:
            value = query(READ, key)
    except psycopg2.Error:
        respond("503 Service Unavailable", [])
        return []
    respond("200 OK", [("Content-Type", "application/json")])
    return [json.dumps(value).encode()]


if __name__ == "__main__":
    server = make_server("", 8000, app)
    print("Listening on port 8000")
    server.serve_forever()
