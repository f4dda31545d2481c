about: Two PostgreSQL servers that Patroni manages, with one etcd server for its leader lock.
programs:
  patroni:
    version: --version
    install: Install it with "pip install 'patroni[etcd3,psycopg3]'", or with 'apt install patroni python3-etcd'.
  postgres:
    version: --version
    directories: [/usr/lib/postgresql/*/bin, /usr/pgsql-*/bin]
    install: Install your distribution's package, as with 'apt install postgresql'.
  etcd:
    version: --version
    install: Install your distribution's package, as with 'apt install etcd-server'.
config:
  - path: /var/lib/postgresql/patroni.yml
    format: yaml
    recognisedBy: '\b(scope|bootstrap|postgresql)"?:'
    settings:
      ttl: { key: bootstrap.dcs.ttl, default: 30, delaysRecovery: 1s, about: The seconds for which the leader lock lasts. }
      loop_wait: { key: bootstrap.dcs.loop_wait, default: 10, delaysRecovery: 2s, about: The seconds between two checks. }
      retry_timeout: { key: bootstrap.dcs.retry_timeout, default: 10, about: The seconds for which calls to etcd are retried. }
      maximum_lag_on_failover:
        key: bootstrap.dcs.maximum_lag_on_failover
        default: 1048576
        about: The bytes by which a replica may lag and still be promoted.
      synchronous_mode:
        key: bootstrap.dcs.synchronous_mode
        default: false
        about: Whether only a synchronous replica may be promoted.
      synchronous_mode_strict:
        key: bootstrap.dcs.synchronous_mode_strict
        default: false
        about: Whether commits wait even if there is no synchronous replica.
      failsafe_mode:
        key: bootstrap.dcs.failsafe_mode
        default: false
        about: Whether the leader stays without etcd if it reaches all members.
      use_pg_rewind:
        key: bootstrap.dcs.postgresql.use_pg_rewind
        default: false
        about: Whether a former primary that has diverged is rewound.
      synchronous_commit:
        key: bootstrap.dcs.postgresql.parameters.synchronous_commit
        default: 'on'
        about: What a commit waits for.
      fsync: { key: bootstrap.dcs.postgresql.parameters.fsync, default: 'on', about: Whether PostgreSQL syncs its files. }
      postgresql.parameters.synchronous_commit: { default: 'on', about: A member's own value takes precedence. }
      postgresql.parameters.fsync: { default: 'on', about: A member's own value takes precedence. }
      scope: { default: main, required: true, about: The name of the cluster. }
    includes: [postgresql.custom_conf]
    removes:
      [etcd, etcd3, consul, zookeeper, exhibitor, kubernetes, raft, restapi, ctl, log, watchdog, tags, citus,
       bootstrap.initdb, bootstrap.method, bootstrap.users, bootstrap.post_*, bootstrap.dcs.standby_cluster, '*.pg_hba',
       '*.pg_ident', postgresql.authentication, postgresql.callbacks, postgresql.config_dir, postgresql.bin_*,
       postgresql.create_replica_method*, postgresql.*_address, '*.recovery_conf', '*.parameters.ssl*',
       '*.parameters.archive_*', '*.parameters.log_*', '*.parameters.logging_collector', '*.parameters.*_directory', '*.parameters.*_file']
    omits: ['*.parameters.lc_*']
    clusterWide: [bootstrap, scope]
    overrides:
      name: '{name}'
      restapi.listen: 0.0.0.0:8008
      restapi.connect_address: '{ip}:8008'
      etcd3.hosts: { each: etcd, value: '{name}:2379' }
      postgresql.listen: 0.0.0.0:5432
      postgresql.connect_address: '{ip}:5432'
      postgresql.data_dir: /var/lib/postgresql/data
      postgresql.pgpass: /tmp/pgpass
      postgresql.parameters.unix_socket_directories: /tmp
      postgresql.authentication.superuser.username: postgres
      postgresql.authentication.replication.username: postgres
inputs:
  init: { path: /var/lib/postgresql/init.sql, about: An SQL file that psql runs once in the database postgres. }
roles:
  patroni:
    nodes: 2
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
    run: patroni /var/lib/postgresql/patroni.yml
    driver: postgres/driver.ts
    options:
      nodes: '{patroni.count}'
      # Patroni records its synchronous standby a few seconds after PostgreSQL has one, and promotes nobody until then.
      manager:
        synchronous: '{settings.synchronous_mode}'
        statusUrl: http://localhost:8008/cluster
        recorded: '"(sync|quorum)_standby"'
    ready: mark
    logs:
      - { match: 'promoted self to leader|the leader with the lock', role: leader }
      - { match: 'a secondary, and following|[Dd]emoting self|demoted self|starting as a secondary', role: follower }
  etcd:
    nodes: 1
    run: etcd --name={name} --data-dir=/var/lib/etcd
    env:
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
      ETCD_ADVERTISE_CLIENT_URLS: http://{name}:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://{name}:2380
      ETCD_INITIAL_CLUSTER: { each: etcd, value: '{name}=http://{name}:2380' }
    ready: ready to serve client requests
workloads: [g-set, lin-kv]
recovery: 5s
guarantees:
  - when:
      synchronous_mode: [true, 'on', quorum]
      synchronous_mode_strict: [true, 'on']
      synchronous_commit: [true, 'on', remote_apply]
      postgresql.parameters.synchronous_commit: [true, 'on', remote_apply]
      fsync: [true, 'on']
      postgresql.parameters.fsync: [true, 'on']
    checks: [nothing-lost]
    about: Patroni promotes only a replica that has every acknowledged commit.
    source: Patroni documentation, "Replication modes"
  - checks: []
    about: A failover may lose acknowledged commits unless replication is strictly synchronous and every commit is synced.
    source: Patroni documentation, "Replication modes"
defaults:
  clients: { count: 2, workload: g-set, mix: { add: 1 }, rate: 4/s, timeout: 1s }
  network: { latency: 200us..1ms }
  disk: { sync: 200us..2ms }
  run: { seeds: 1..10 }
