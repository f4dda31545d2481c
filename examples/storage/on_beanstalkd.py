"""Starts beanstalkd with small logs and a sync after every write, and keeps each number as a job."""
import os
import socket
import subprocess
import time

PORT = 11300
START_SECONDS = 0.1
FILLER = "x" * 1800

os.makedirs("logs", exist_ok=True)
subprocess.Popen(f"beanstalkd -l 127.0.0.1 -p {PORT} -b logs -f0 -s 4096 -z 2000".split())
time.sleep(START_SECONDS)
server = socket.create_connection(("127.0.0.1", PORT)).makefile("rwb")


def ask(request):
    server.write(f"{request}\r\n".encode())
    server.flush()
    return server.readline().decode().split()


def put(body):
    status, job = ask(f"put 0 0 60 {len(body)}\r\n{body}")
    assert status == "INSERTED"
    return job


def add(number):
    put(str(number))


def read():
    bodies = {}
    while (response := ask("reserve-with-timeout 0"))[0] == "RESERVED":
        bodies[response[1]] = server.readline().decode().strip()
    for job in bodies:
        ask(f"release {job} 0 0")
    return [int(body) for body in bodies.values() if body != FILLER]


def compact():
    # The server compacts its logs by itself, once they consist mostly of deleted jobs.
    for _ in range(4):
        ask(f"delete {put(FILLER)}")
