#!/bin/sh -e
# Creates the database at the node's first start. Debian keeps PostgreSQL's programs outside PATH.
for directory in /usr/lib/postgresql/*/bin; do PATH=$directory:$PATH; done
if [ ! -d data ]; then
  initdb -D data -U postgres --auth=trust --locale=C --wal-segsize=1 --no-sync
  echo 'host all all all trust' >> data/pg_hba.conf
  sync
fi
exec postgres -D data -h 0.0.0.0 -k /run -c synchronous_commit=off
