about: One Redis server. Further nodes are replicas, which never take over.
programs:
  redis-server:
    version: --version
    install: Install your distribution's package, as with 'apt install redis-server'.
config:
  - path: /var/lib/redis/redis.conf
    format: words
    recognisedBy: '^\s*(bind|port|save|dir|append\w+|maxmemory|repl\w*|min-\w+|no-appendfsync|auto-aof|aof)\b'
    checksKeys: true
    settings:
      appendonly: { default: 'no', about: Whether Redis logs every write. }
      appendfsync: { default: everysec, about: 'When the log is synced: always, everysec or no.' }
      no-appendfsync-on-rewrite: { default: 'no', about: Whether syncs are skipped while the log is rewritten. }
      save: { default: 3600 1 300 100 60 10000, about: When Redis writes a snapshot. }
      min-replicas-to-write: { default: 0, about: The number of replicas without which the primary refuses writes. }
      min-replicas-max-lag: { default: 10, about: The seconds after which a silent replica no longer counts. }
    includes: [include]
    removes:
      [tls-*, unixsocket*, requirepass, masterauth, masteruser, user, aclfile, rename-command, replicaof, slaveof,
       replica-announce-*, bind-source-addr, pidfile, syslog-*, supervised, loglevel]
    overrides: { bind: 0.0.0.0, port: 6379, protected-mode: 'no', dir: /var/lib/redis, logfile: '', daemonize: 'no' }
roles:
  redis:
    nodes: 1
    prepare:
      - /bin/sh
      - -c
      - "[ {name} = {redis.first} ] || echo 'replicaof {redis.ip} 6379' >> /var/lib/redis/redis.conf"
    run: redis-server /var/lib/redis/redis.conf
    driver: ./driver.ts
    options: { nodes: '{redis.count}' }
    ready: mark
    logs:
      - { match: ':M .*(Ready to accept connections|(MASTER|PRIMARY) MODE enabled)', role: leader }
      - { match: ':S .*Connecting to (MASTER|PRIMARY)', role: follower }
workloads: [g-set, lin-kv]
recovery: 5s
guarantees:
  - when: { appendonly: ['yes'], appendfsync: [always], no-appendfsync-on-rewrite: ['no'] }
    checks: [nothing-lost, linearizable]
    about: Redis syncs each write before it responds.
    source: Redis documentation, "Redis persistence"
  - checks: []
    about: Redis may lose recent writes unless it has 'appendonly yes' and 'appendfsync always'.
    source: Redis documentation, "Redis persistence"
defaults:
  clients: { count: 3, workload: g-set, mix: { add: 1 }, rate: 4/s, timeout: 1s }
  network: { latency: 200us..1ms }
  disk: { sync: 200us..2ms }
  run: { seeds: 1..10 }
