#!/bin/sh -e
for directory in /usr/lib/postgresql/*/bin; do PATH=$directory:$PATH; done
exec postgres -D data -h 0.0.0.0 -k /run -c synchronous_commit=off
