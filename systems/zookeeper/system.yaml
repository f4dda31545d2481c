about: An ensemble of three ZooKeeper servers.
programs:
  zkServer.sh:
    version: version
    directories: [/usr/share/zookeeper/bin, /opt/*zookeeper*/bin]
    install: Install your distribution's package, as with 'apt install zookeeper', or add the directory bin of a release to PATH.
  java:
    install: Install a Java runtime, as with 'apt install default-jre-headless'.
config:
  - path: /var/lib/zookeeper/zoo.cfg
    format: properties
    recognisedBy: '^\s*(tickTime|initLimit|syncLimit|dataDir|clientPort)\b'
    # The required values are those of zoo_sample.cfg.
    settings:
      tickTime: { default: 2000, required: true, delaysRecovery: 15ms, about: The milliseconds in a tick. }
      initLimit: { default: 10, required: true, about: The ticks in which a follower must connect and catch up. }
      syncLimit: { default: 5, required: true, about: The ticks for which a peer may be silent. }
      forceSync: { default: 'yes', about: Whether the log is synced before a write is acknowledged. }
      snapCount: { default: 100000, about: The number of transactions between snapshots. }
    includes: [dynamicConfigFile]
    removes:
      [server.*, group.*, weight.*, peerType, dataLogDir, clientPortAddress, secureClientPort*, ssl*, authProvider*,
       quorum.auth.*, '*Auth*', metricsProvider.*, admin.*]
    overrides:
      dataDir: /var/lib/zookeeper
      clientPort: 2181
      admin.enableServer: false
      server.{number}: { each: zookeeper, value: '{name}:2888:3888' }
roles:
  zookeeper:
    nodes: 3
    prepare: [/bin/sh, -c, 'node={name}; echo ${node##*[a-z]} > /var/lib/zookeeper/myid']
    # zkServer.sh reads settings of the real machine, so it only shows where the installation is.
    run:
      - /bin/sh
      - -ec
      - |
        home=$(dirname "$(readlink -f "$(command -v zkServer.sh)")")/..
        jars=/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
        [ ! -d "$home/lib" ] || jars="$home/lib/*"
        exec java -Xmx1000m -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "/var/lib/zookeeper:$jars" \
          -Dzookeeper.jmx.log4j.disable=true org.apache.zookeeper.server.quorum.QuorumPeerMain /var/lib/zookeeper/zoo.cfg
    files:
      /var/lib/zookeeper/logback.xml: |
        <configuration>
          <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
            <encoder><pattern>%level %logger{0} - %msg%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="out"/></root>
        </configuration>
    driver: ./driver.ts
    ready: 'Peer state changed: (leading|following) - broadcast|Using checkIntervalMs'
    logs:
      - { match: 'Peer state changed: leading - broadcast|Starting server$', role: leader }
      - { match: 'Peer state changed: following - broadcast', role: follower }
      - { match: 'Peer state changed: looking', role: candidate }
workloads: [g-set]
recovery: 5s
guarantees:
  - when: { forceSync: ['yes'] }
    checks: [nothing-lost]
    about: An update that has been applied persists.
    source: ZooKeeper Programmer's Guide, "Consistency Guarantees"
  - checks: []
    about: Without forceSync, a power failure may lose acknowledged writes.
    source: ZooKeeper Programmer's Guide, "Consistency Guarantees"
defaults:
  clients: { count: 3, workload: g-set, mix: { add: 1 }, rate: 4/s, timeout: 1s }
  network: { latency: 200us..1ms }
  disk: { sync: 200us..2ms }
  run: { seeds: 1..10 }
