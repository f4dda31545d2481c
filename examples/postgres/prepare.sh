#!/bin/sh -e
# Debian keeps PostgreSQL's programs outside PATH.
for directory in /usr/lib/postgresql/*/bin; do PATH=$directory:$PATH; done
initdb -D data -U postgres --auth=trust --locale=C --wal-segsize=1 --no-sync
echo 'host all all all trust' >> data/pg_hba.conf
