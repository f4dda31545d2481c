#!/bin/sh -e
# Two sessions charge the same orders, each with one statement that inserts a charge only if there is none yet.
for directory in /usr/lib/postgresql/*/bin; do PATH=$directory:$PATH; done
export PGHOST=db PGUSER=postgres
psql --quiet -c "create table charges (id int $KEY)"
for id in $(seq 20); do
  echo "select pg_sleep_until(date_trunc('second', now()) + interval '1 second');"
  echo "insert into charges select $id where not exists (select from charges where id = $id) on conflict do nothing;"
done > charge.sql
psql --quiet -o /dev/null -f charge.sql &
psql --quiet -o /dev/null -f charge.sql
wait
count=$(psql -At -c 'select count(*) from charges')
echo "$count charges for 20 orders"
[ "$count" = 20 ]
