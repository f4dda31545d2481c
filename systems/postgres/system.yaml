about: One PostgreSQL server. Further nodes are streaming replicas, which never take over.
programs:
  postgres:
    version: --version
    directories: [/usr/lib/postgresql/*/bin, /usr/pgsql-*/bin]
    install: Install your distribution's package, as with 'apt install postgresql'.
config:
  - path: /var/lib/postgresql/postgresql.conf
    format: quoted
    recognisedBy: '^\s*#?[a-z_.]+\s*=\s*\S'
    checksKeys: true
    settings:
      synchronous_commit: { default: 'on', about: What a commit waits for. }
      fsync: { default: 'on', about: Whether PostgreSQL syncs its files. }
      full_page_writes: { default: 'on', about: Whether the log protects against torn pages. }
      synchronous_standby_names: { default: '', about: "The replicas that a commit waits for, such as '*' or postgres2." }
      max_prepared_transactions: { default: 0, about: The number of transactions that can be prepared at once. }
    includes: [include, include_dir, include_if_exists]
    removes:
      [data_directory, hba_file, ident_file, external_pid_file, ssl*, krb_*, logging_collector, log_destination,
       log_min_messages, lc_messages, archive_*, restore_command, primary_slot_name]
    # The machine that runs the test may lack the locales of the production machine.
    omits: [lc_*]
    overrides:
      listen_addresses: 0.0.0.0
      port: 5432
      unix_socket_directories: /tmp
      cluster_name: '{name}'
      primary_conninfo: host={postgres.first} user=postgres
inputs:
  init: { path: /var/lib/postgresql/init.sql, about: An SQL file that psql runs once in the database postgres. }
roles:
  postgres:
    nodes: 1
    prepare:
      - /bin/sh
      - -ec
      - |
        export PGDATA=/var/lib/postgresql/data PGHOST=/tmp PGUSER=postgres
        initdb --username=postgres --auth=trust --no-sync > /dev/null
        echo 'host all,replication all all trust' >> $PGDATA/pg_hba.conf
        pg_ctl start --silent --options='-k /tmp -c fsync=off'
        psql --quiet -c 'create schema splitbrain' \
          -c 'create table splitbrain.elements (value int)' \
          -c 'create table splitbrain.registers (key text primary key, value int)'
        psql --quiet --set=ON_ERROR_STOP=1 --file=/var/lib/postgresql/init.sql
        pg_ctl stop --silent
    run:
      - /bin/sh
      - -ec
      - |
        cd /var/lib/postgresql
        [ {name} = {postgres.first} ] || : >> data/standby.signal
        exec postgres -D data -c config_file=postgresql.conf
    driver: ./driver.ts
    options: { nodes: '{postgres.count}' }
    ready: mark
    logs:
      - { match: database system is ready to accept connections, role: leader }
      - { match: 'ready to accept read.only connections', role: follower }
workloads: [g-set, lin-kv]
recovery: 10s
guarantees:
  - when:
      synchronous_commit: ['on', 'true', 'yes', 1, local, remote_write, remote_apply]
      fsync: ['on', 'true', 'yes', 1]
      full_page_writes: ['on', 'true', 'yes', 1]
    checks: [nothing-lost, linearizable]
    about: A committed transaction survives a crash.
    source: PostgreSQL documentation, "Asynchronous Commit"
  - checks: []
    about: PostgreSQL may lose recent commits if synchronous_commit, fsync or full_page_writes is off.
    source: PostgreSQL documentation, "Asynchronous Commit"
defaults:
  clients: { count: 3, workload: g-set, mix: { add: 1 }, rate: 4/s, timeout: 1s }
  network: { latency: 200us..1ms }
  disk: { sync: 200us..2ms }
  run: { seeds: 1..10 }
