import { editDistance, nearest } from '../base/text/nearest.ts';

/**
 * Synonyms for each name, as used by Jepsen, Chaos Mesh, Toxiproxy, netem and the literature. Case, `-` and `_` are
 * ignored. If a word is a synonym of several names, the first name that is valid in the context is suggested.
 */
const SYNONYMS: Readonly<Record<string, string>> = {
  // Top-level fields
  scenario: 'name title id test',
  about: 'description desc summary doc comment note',
  extends: 'base parent inherit inherits include import template',
  tags: 'labels categories groups',
  skip: 'ignore disabled disable pending todo',
  protocol: 'algorithm system db database consensus sut',
  use: 'name type kind algorithm protocol file module',
  nodes: 'servers replicas cluster cluster-size size members peers node-count n hosts acceptors participants',
  clients: 'workload load generator concurrency traffic users',
  regions: 'zones datacenters dcs racks topology sites',
  nemesis: 'random-faults random chaos chaos-monkey monkey fuzz',
  faults: 'failures events timeline schedule chaos toxics inject injections experiments actions',
  expect:
    'assert asserts assertions check checks checker checkers expectations expected invariants properties verify slo then',
  variants: 'cases profiles configurations',
  matrix: 'sweep parameters params grid',
  network: 'net links',
  disk: 'storage io',
  clocks: 'time',
  // Sections
  for: 'duration length time time-limit lasts lasting during until timeout ttl downtime down heal-after restart-after',
  seeds: 'runs iterations repeat repetitions trials test-count count',
  settle: 'recovery recovery-time cooldown quiesce grace drain',
  count: 'concurrency number num n threads workers processes clients',
  rate: 'throughput qps rps tps ops ops-per-second frequency bandwidth limit',
  workload: 'type kind model generator',
  mix: 'operations ops ratio weights read-ratio reads writes',
  keys: 'key-count registers keyspace',
  think: 'think-time stagger interval',
  retry: 'retries',
  attempts: 'retries max-retries max-attempts max tries count',
  loss: 'drop drops drop-rate dropped packet-loss loss-rate lossy lose',
  delay: 'latency lag rtt',
  latency: 'delay lag rtt ping jitter',
  between: 'cross-region cross-region-latency inter-region inter-region-latency region-latency wan wan-latency',
  duplicate: 'dup duplication duplicated',
  corrupt: 'corruption bitflip bit-rot',
  fifo: 'ordered in-order tcp reorder',
  sync: 'fsync latency sync-latency write-latency flush',
  jump: 'skew offset bump step shift time-offset by strobe',
  offset: 'skew',
  drift: 'skew rate speed',
  always: 'safety invariant invariants properties',
  eventually: 'liveness finally',
  violated: 'fails fail violates violation broken',
  sometimes: 'reachable cover coverage',
  metrics: 'slo slos sla thresholds bounds limits performance',
  within: 'timeout deadline in by',
  outageThreshold: 'deadline',
  // Timing and triggers
  at: 'time start after from starts start-at delay',
  when: 'on trigger if upon',
  every: 'interval period cron schedule frequency each',
  chance: 'probability prob p toxicity percent percentage rate likelihood',
  times: 'count repeat limit',
  send: 'sends sending message on-send before-send',
  sent: 'left after-send',
  where: 'with match matching fields filter',
  deliver: 'receive received receives recv delivered on-receive',
  durable: 'synced fsync persisted flushed',
  nth: 'occurrence count index',
  from: 'source src sender',
  to: 'target destination dest dst receiver',
  // Faults
  crash: 'fail failure die down power-off power-loss power-failure halt fail-stop crash-stop pod-failure node-failure',
  kill: 'sigkill kill-9 pod-kill container-kill process-kill reset-peer oom',
  stop: 'terminate sigterm shutdown drain graceful-stop',
  restart: 'reboot bounce crash-recovery crash-restart',
  pause: 'freeze suspend hang sigstop gc gc-pause stall sleep hammer-time',
  slow: 'slowdown stress stress-chaos cpu cpu-stress throttle straggler limp gray-failure',
  clock: 'clock-skew skew bump-clock strobe-clock clock-bump clock-drift clock-jump time-chaos time-skew ntp',
  partition: 'split netsplit split-brain network-partition start-partition',
  isolate: 'disconnect unplug cut-off blackhole offline partition-one',
  block: 'cut sever one-way asymmetric firewall iptables',
  link: 'netem network network-chaos packet flaky slow-link slow-network',
  heal: 'recover repair reconnect resume stop-partition unpartition fix start',
  restore: 'wipe wipe-disk disk-loss amnesia',
  reconfigure: 'membership member join leave add-node remove-node add remove grow shrink scale transfer',
  deploy: 'upgrade rollout rolling-restart rolling-upgrade',
  flood: 'overload burst spike surge',
  byzantine: 'malicious traitor liar',
  by: 'factor multiplier slowdown',
  full: 'enospc no-space',
  torn: 'torn-write torn-writes partial',
  'lying-sync': 'lazyfs lose-unfsynced-writes lost-fsync',
  'fail-sync': 'eio error fault fsync-error',
  drop: 'lose loss discard omit',
  // Targets and partition shapes
  any: 'random one random-node some someone any-node',
  all: 'rest others other everyone everybody every remaining all-nodes *',
  leader: 'primary primaries master coordinator',
  proposer: 'leader primary master coordinator',
  primary: 'leader master primaries',
  coordinator: 'leader tm transaction-manager master',
  follower: 'followers replica secondary backup standby slave',
  backup: 'follower secondary standby slave snapshot',
  participant: 'cohort rm resource-manager worker follower',
  regionOf: 'region zone datacenter dc site rack zone-of',
  halves: 'half random-halves random even split',
  'majority-minority': 'majority minority minority-third',
  'majorities-ring': 'ring majority-ring',
  forever: 'permanent permanently always never infinite infinity',
  // Protocols
  'two-phase-commit': '2pc two-pc xa',
  'three-phase-commit': '3pc three-pc',
  paxos: 'synod single-decree-paxos basic-paxos',
  'primary-backup': 'master-slave leader-follower primary-secondary primary-replica active-passive',
  'quorum-replication': 'dynamo abd leaderless',
  'multi-primary': 'multi-master multi-leader active-active crdt',
  'hash-ring': 'consistent-hashing dht',
  'phi-accrual': 'phi accrual',
  swim: 'gossip memberlist serf',
  pbft: 'bft',
  // Protocol options
  heartbeat: 'heartbeat-interval heartbeat-timeout heartbeat-period interval period failure-detector',
  period: 'interval heartbeat heartbeat-interval probe-interval',
  pingInterval: 'interval heartbeat heartbeat-interval period',
  electionTimeout: 'timeout election leader-timeout',
  leaderTimeout: 'timeout election-timeout',
  voteTimeout: 'timeout prepare-timeout',
  deadAfter: 'timeout failure-timeout failover-timeout heartbeat-timeout election-timeout',
  shift: 'timeout margin safety-margin delta',
  threshold: 'phi phi-threshold phi-convict-threshold',
  mode: 'replication replication-mode sync synchronous-commit',
  asynchronous: 'async',
  synchronous: 'sync',
  'semi-synchronous': 'semi-sync',
  snapshotEvery: 'snapshot-count snapshot-interval snapshot-threshold compaction',
  batch: 'batch-size max-batch max-entries max-entries-per-message max-append-entries',
  phase1Quorum: 'q1 prepare-quorum promise-quorum election-quorum',
  phase2Quorum: 'q2 accept-quorum vote-quorum replication-quorum',
  replicas: 'n replication-factor rf',
  read: 'r read-quorum get',
  write: 'w write-quorum put set',
  cas: 'compare-and-set compare-and-swap',
  viewChangeTimeout: 'patience',
  retryTimeout: 'patience',
  // Fields of a protocol definition
  leaderRole: 'office',
  singleLeader: 'exclusive-office',
  warnings: 'advice',
  retractsSuspicions: 'takes-suspicions-back',
  entryRole: 'door',
  unsupportedOperations: 'lacks',
  replyQuorum: 'answers',
  // Properties
  'ac1-agreement': 'agreement atomicity atomic atomic-commit all-or-nothing',
  linearizable: 'linearizability atomic atomicity strong-consistency consistency knossos no-stale-reads fresh-reads',
  serializable: 'serializability isolation',
  'strict-serializable': 'strict-serializability serializable serializability external-consistency',
  'ac2-commit-validity': 'validity',
  'election-safety': 'single-leader one-leader one-leader-per-term at-most-one-leader no-split-brain unique-leader',
  'single-primary': 'single-leader one-leader one-primary no-split-brain election-safety',
  'state-machine-safety': 'agreement',
  agreement: 'consensus consistency safety',
  'committed-is-durable': 'durability durable no-data-loss no-lost-writes',
  'acknowledged-survives': 'durability durable no-data-loss no-lost-writes',
  'prepared-is-durable': 'durability durable',
  'exactly-once': 'at-most-once idempotent no-duplicates',
  'all-decided': 'decided decision decide termination terminates chosen consensus progress',
  'ac5-termination': 'decided all-decided terminates non-blocking',
  progress: 'liveness available availability recovers recovered recovery live',
  converged: 'convergence eventual-consistency',
  'strong-completeness': 'detected detection suspected',
  'dns-ttl': 'address-kept',
  'acknowledged-is-durable': 'answered-is-durable',
  'replies-are-durable': 'answers-from-disk',
  'crdt-semantics': 'as-specified',
  'policy-conformance': 'as-the-policy-says',
  'health-check-thresholds': 'checks-counted',
  'bounded-response-time': 'clients-are-answered',
  'epoch-promise-kept': 'epochs-kept',
  'epoch-history-complete': 'history-of-epoch',
  'version-vector-accuracy': 'holds-what-it-claims',
  'hinted-handoff-retry': 'keeps-offering',
  'most-recent-history': 'latest-of-quorum',
  'graceful-drain': 'leaves-in-order',
  'no-traffic-to-excluded': 'left-alone',
  'real-time-version-order': 'never-behind',
  'unique-operation-ids': 'new-number-per-operation',
  'handover-order': 'orderly-hand-over',
  'read-lease-safety': 'places-kept',
  'valid-certificates': 'proofs-suffice',
  'queue-admission': 'queue-as-said',
  'prompt-delivery': 'taken-in-time',
  'response-forwarding': 'told-what-came',
  'vote-retention': 'votes-kept',
  // Options of single nodes
  priority: 'failover-priority nofailover election-priority leader-priority replica-priority',
  // Metrics and statistics
  'mistake-rate': 'false-positives false-positive-rate false-suspicions false-alarms',
  'spurious-elections': 'false-positives unnecessary-elections',
  'lost-writes': 'data-loss writes-lost',
  'operation-latency': 'latency request-latency response-time client-latency',
  'lock-hold-time': 'lock-time lock-duration',
  'in-doubt-time': 'blocking-time time-in-doubt',
  'ballots-to-decide': 'rounds ballots rounds-to-decide',
  'quorum-to-decision-time': 'time-to-decide time-to-decision time-to-consensus',
  'goodput-recovery-time': 'aftermath',
  mean: 'avg average',
  p50: 'median',
  max: 'maximum worst',
  min: 'minimum',
  // The project file
  scenarios: 'include files paths tests specs',
  reporters: 'reports report format',
  outputDir: 'output out out-dir output-directory output-folder artifacts',
  jobs: 'workers threads parallel concurrency',
  timeBudget: 'timeout time-limit',
};

/** Explanations for cases in which the suggested field takes a different value than the field that the user wrote. */
const DIFFERENCES: Readonly<Record<string, string>> = {
  'failoverpriority priority': "Set 'priority' for every node, because its default is 100 and Patroni's is 1.",
  'nofailover priority': "Write 'priority: 0' for a node that never takes over.",
  'deadline outageThreshold':
    "To bound the recovery, write 'metrics: { recovery-time: { atMost: 1s } }'. 'outageThreshold' sets the wait that counts as an outage.",
  'timeout shift': "The timeout is 'period' + 'shift'.",
};

/** Explains how a suggested name differs from the word that the user wrote, or returns null if it means the same. */
export function differenceBetween(word: string, name: string | null): string | null {
  return DIFFERENCES[`${folded(word)} ${name}`] ?? null;
}

/** Splits a name such as `wipeDisk`, `wipe_disk` or `leader's region` into lower-case words. */
export function wordsOf(name: string): readonly string[] {
  return (
    name
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? []
  );
}

/** The entry of `nemesis` that messages give as an example. */
export const RANDOM_FAULT = '{ crash: any, every: 3s, for: 1s }';

/** Things that users look for as an option or a metric, but that a scenario expresses in another way. */
const ELSEWHERE: readonly (readonly [words: RegExp, advice: string])[] = [
  [/^(chaos|random)( faults?| monkey)?$/, `Random faults need a top-level field, as in 'nemesis: [${RANDOM_FAULT}]'.`],
  [
    /^(replication|replica|backup|follower) (lag|delay|latency)$/,
    "Replication lags if its links are slow, as with 'network: { links: [{ from: n1, to: n2, latency: 200ms }] }'. 'lost-writes' and 'catch-up-time' measure the effects.",
  ],
  [/^unavailable time$/, "Set an upper bound on 'total-outage', or a lower bound on 'available-time'."],
  [
    /^needs control$/,
    "'calmLatency' and 'calmSync' in 'expect' set the timing of the extra time, as in 'calmLatency: 1..5ms'.",
  ],
  [/^count collections$/, "Delete this field. The entries of a Map or a Set always count towards a message's size."],
  [
    /^interrupt syncs$/,
    'Delete this field. Synchronous syncs always complete one at a time, and a crash can interrupt them.',
  ],
  [/^stale reads?$/, "A stale read violates a property, so write 'expect: { always: [linearizable] }'."],
  [
    /^detector$/,
    "Each failure detector is a protocol. To compare two, write 'matrix: { protocol.use: [heartbeat, phi-accrual] }'.",
  ],
];

/** Says how a scenario expresses what an unknown name asks for, or returns null. */
export function expressedElsewhere(name: string): string | null {
  const words = wordsOf(name).join(' ');
  return ELSEWHERE.find(([pattern]) => pattern.test(words))?.[1] ?? null;
}

function folded(word: string): string {
  return word.toLowerCase().replace(/[-_: ]/g, '');
}

/** The names that each word can mean, in order of preference. */
const MEANINGS: ReadonlyMap<string, readonly string[]> = Object.entries(SYNONYMS).reduce((meanings, [name, words]) => {
  for (const word of words.split(' ').map(folded)) meanings.getOrInsert(word, []).push(name);
  return meanings;
}, new Map<string, string[]>());

/** The name among `names` that is a synonym of the word, if any. */
export function synonymOf(word: string, names: readonly string[]): string | null {
  return synonymsOf(word, names)[0] ?? null;
}

/** All names among `names` that are synonyms of the word. */
export function synonymsOf(word: string, names: readonly string[]): readonly string[] {
  return (MEANINGS.get(folded(word)) ?? []).filter((name) => names.includes(name));
}

/** Whether a word is a name or a synonym in some place. */
export function isInVocabulary(word: string): boolean {
  return Object.hasOwn(SYNONYMS, word) || MEANINGS.has(folded(word));
}

/** Words whose value would mean something else under the suggested name, such as a round trip as a one-way latency. */
const INEXACT: Readonly<Record<string, string>> = {
  for: 'until timeout ttl',
  latency: 'rtt ping jitter',
  delay: 'rtt',
  fifo: 'reorder tcp',
  attempts: 'retries max-retries',
  rate: 'throughput qps rps tps ops ops-per-second bandwidth limit',
  mix: 'read-ratio reads writes',
  drift: 'rate speed',
  shift: 'timeout',
  outageThreshold: 'deadline',
  heartbeat: 'heartbeat-timeout failure-detector',
  reconfigure: 'join leave add remove add-node remove-node grow shrink scale',
  deploy: 'rolling-restart',
  settle: 'recovery recovery-time',
  think: 'stagger interval',
  every: 'period cron schedule',
  nth: 'count index',
  jump: 'strobe',
  clock: 'strobe-clock',
  crash: 'fail-stop crash-stop',
  kill: 'reset-peer',
  heal: 'recover repair resume fix start',
  all: 'rest others other remaining',
  forever: 'never always',
  'majority-minority': 'minority-third',
  'election-safety': 'no-split-brain',
  'strict-serializable': 'serializable serializability',
  'ac5-termination': 'non-blocking',
  'mistake-rate': 'false-positives false-suspicions false-alarms',
};

/** Words that may mean the suggested name, but have another meaning too: a `cut` may be in one direction or in both. */
const AMBIGUOUS: Readonly<Record<string, string>> = {
  nodes: 'peers',
  offset: 'skew',
  clients: 'load traffic',
  retry: 'retries',
  at: 'delay',
  chance: 'rate',
  stop: 'drain',
  isolate: 'offline unplug',
  block: 'cut sever firewall iptables',
  restore: 'wipe wipe-disk disk-loss amnesia',
  backup: 'snapshot',
  'fail-sync': 'error fault',
  follower: 'replica',
  proposer: 'leader primary master',
  halves: 'random',
  swim: 'gossip',
  'multi-primary': 'crdt',
  voteTimeout: 'timeout',
  priority: 'replica-priority',
  linearizable: 'consistency atomicity no-stale-reads fresh-reads',
  serializable: 'isolation',
  agreement: 'consensus safety',
  'exactly-once': 'at-most-once idempotent',
  'quorum-to-decision-time': 'time-to-decide time-to-decision time-to-consensus',
};

/** Returns true if replacing the word by its synonym may change what the user meant. */
export function isInexact(word: string, name: string): boolean {
  return isListed(INEXACT, word, name);
}

/** Returns true if a word can be replaced by its synonym without asking the user. */
export function meansOnly(word: string, name: string): boolean {
  return !isInexact(word, name) && !isListed(AMBIGUOUS, word, name);
}

function isListed(table: Readonly<Record<string, string>>, word: string, name: string): boolean {
  return Object.hasOwn(table, name) && table[name]!.split(' ').some((each) => folded(each) === folded(word));
}

/**
 * Returns the name that the user probably meant. The suggestion may be an alternative spelling, a synonym, a similar
 * name, or the only name that contains the word.
 */
export function suggestName(word: string, known: Iterable<string>): string | null {
  const names = [...known];
  const similar = nearest(word, names);
  if (similar !== null && editDistance(folded(word), folded(similar)) === 0) return similar;
  const containing = names.filter((name) => word.length > 3 && `-${name}-`.includes(`-${word.toLowerCase()}-`));
  return synonymOf(word, names) ?? similar ?? (containing.length === 1 ? containing[0]! : null);
}
