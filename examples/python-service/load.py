import itertools
import json
import os
import time
from http.client import HTTPException
from urllib.request import Request, urlopen

events = open(os.environ["SPLITBRAIN_EVENTS"], "a")


def report(**record):
    print(json.dumps({"process": 0, **record}), file=events, flush=True)


def call(f, key, value=None):
    url = f"http://api:8000/{key}"
    request = Request(url) if f == "read" else Request(url, str(value).encode(), method="PUT")
    report(type="invoke", f=f, key=key, value=value)
    try:
        report(type="ok", value=json.load(urlopen(request, timeout=1)))
    except (OSError, HTTPException, ValueError):
        report(type="info")  # The request may or may not have taken effect.
    time.sleep(0.02)


for number in itertools.count():
    key = f"k{number % 10}"
    call("read", key)
    call("write", key, number)
