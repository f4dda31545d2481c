about: A Redis primary with two replicas, and three Sentinels that replace it when it fails.
programs:
  redis-server:
    version: --version
    install: Install your distribution's package, as with 'apt install redis-server'.
config:
  - path: /var/lib/redis/sentinel.conf
    format: words
    recognisedBy: '^\s*sentinel\s'
    settings:
      quorum:
        key: sentinel monitor mymaster {redis.ip} 6379
        default: 2
        required: true
        about: The number of Sentinels that must find the primary down.
      down-after-milliseconds:
        key: sentinel down-after-milliseconds mymaster
        default: 30000
        delaysRecovery: 1500us
        about: How long the primary may be silent before a Sentinel finds it down.
      failover-timeout:
        key: sentinel failover-timeout mymaster
        default: 180000
        about: The milliseconds after which a failover is abandoned. The next attempt waits twice as long.
      parallel-syncs:
        key: sentinel parallel-syncs mymaster
        default: 1
        about: The number of replicas that move to a new primary at once.
    refuses:
      '^\s*sentinel\s+monitor\s[^]*^\s*sentinel\s+monitor\s': The file monitors several primaries. Use a copy with the lines for one of them.
    rewrites:
      '^\s*sentinel\s+monitor\s+\S+\s+\S+\s+\S+': sentinel monitor mymaster {redis.ip} 6379
      '^\s*(sentinel\s+(down-after-milliseconds|failover-timeout|parallel-syncs|master-reboot-down-after-period))\s+\S+': $1 mymaster
    includes: [include]
    removes:
      [tls-*, unixsocket*, requirepass, user, aclfile, pidfile, syslog-*, supervised, loglevel, sentinel auth-*,
       sentinel sentinel-*, sentinel announce-*, sentinel *-script, sentinel rename-command, sentinel known-*,
       sentinel myid, sentinel *-epoch]
    overrides: { bind: 0.0.0.0, port: 26379, protected-mode: 'no', dir: /var/lib/redis, logfile: '', daemonize: 'no' }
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
    nodes: 3
    prepare:
      - /bin/sh
      - -c
      - "[ {name} = {redis.first} ] || echo 'replicaof {redis.ip} 6379' >> /var/lib/redis/redis.conf"
    run: redis-server /var/lib/redis/redis.conf
    driver: redis/driver.ts
    options: { nodes: '{redis.count}' }
    ready: mark
    logs:
      - { match: ':M .*(Ready to accept connections|(MASTER|PRIMARY) MODE enabled)', role: leader }
      - { match: ':S .*Connecting to (MASTER|PRIMARY)', role: follower }
  sentinel:
    nodes: 3
    run: redis-server /var/lib/redis/sentinel.conf --sentinel
    driver: ./driver.ts
    options: { servers: '{redis.count}', sentinels: '{sentinel.count}' }
    ready: mark
workloads: [g-set, lin-kv]
# A primary that returns is demoted after several INFO periods of ten seconds.
recovery: 25s
guarantees:
  - checks: []
    about: Replication is asynchronous, so a failover may lose acknowledged writes.
    source: Redis documentation, "High availability with Redis Sentinel"
defaults:
  clients: { count: 3, workload: g-set, mix: { add: 1 }, rate: 4/s, timeout: 1s }
  network: { latency: 200us..1ms }
  disk: { sync: 200us..2ms }
  run: { seeds: 1..10 }
