import type { Shapes } from './shape.ts';

/** The behaviour of a link. An entry of `links` overrides only the fields that it sets. */
export const LINK_FIELDS = {
  latency: {
    kind: 'durations',
    about: 'one-way delay, sampled per message; messages can be reordered unless fifo is set',
    default: '1..5ms',
  },
  loss: { kind: 'share', about: 'percentage of messages that are lost', default: '0%' },
  duplicate: { kind: 'share', about: 'percentage of messages that are delivered twice', default: '0%' },
  corrupt: {
    kind: 'share',
    about: "percentage of messages that fail the receiver's checksum and are dropped; counted separately from loss",
    default: '0%',
  },
  fifo: {
    kind: 'flag',
    about:
      'deliver messages in order on each link, and drop in-flight messages when the receiver crashes, as TCP does; true by default if the protocol requires connections',
    default: false,
  },
} as const satisfies Shapes;

export const RULE_FIELDS = {
  from: {
    kind: 'special',
    special: 'link-ends',
    about: 'senders: a node, a list of nodes, clients, or any for all nodes and clients',
    default: 'any',
  },
  to: {
    kind: 'special',
    special: 'link-ends',
    about: 'receivers: a node, a list of nodes, clients, or any for all nodes and clients',
    default: 'any',
  },
  ...LINK_FIELDS,
} as const satisfies Shapes;

export const NETWORK_FIELDS = {
  ...LINK_FIELDS,
  bandwidth: {
    kind: 'bandwidth',
    about: "the rate at which each link transmits in each direction. A message's size is the length of its JSON",
    default: null,
  },
  between: {
    kind: 'special',
    special: 'region-latencies',
    about:
      'latency between nodes in different regions, given as one value for all pairs of regions or as one value per pair; takes precedence over the default latency',
    default: 'as above',
  },
  unplaced: {
    kind: 'choice',
    about:
      'how `between` treats those that no region names. assigned: clients get the latencies of the regions in turn, and servers those of the first region; nearby: all their links have the default latency',
    default: 'assigned',
    of: ['assigned', 'nearby'],
  },
  links: {
    kind: 'list',
    about: 'overrides for individual links; each rule covers one direction, and the first matching rule applies',
    default: 'none',
    fields: RULE_FIELDS,
  },
} as const satisfies Shapes;

export const DISK_FIELDS = {
  sync: {
    kind: 'durations',
    about: 'duration of a disk sync, sampled per sync; 0 makes every write durable immediately',
    default: '100us..1ms',
  },
  size: { kind: 'size', about: "space for a program's files, beyond which writes fail with ENOSPC", default: null },
  writeback: {
    kind: 'flag',
    about: "whether a program's changes to files become durable after 35s even without a sync",
    default: true,
  },
  watchMappings: {
    kind: 'flag',
    about:
      "whether a native program's stores to mapped files count as writes at each of its system calls, which is slow for large files",
    default: false,
  },
} as const satisfies Shapes;

export const CLOCK_FIELDS = {
  offset: {
    kind: 'durations',
    about: 'wall-clock offset, sampled per node; also sampled per client if requests carry timestamps',
    default: '0',
    signed: true,
  },
  drift: {
    kind: 'drifts',
    about: 'clock rate error, sampled per node; a positive drift makes the clock run fast',
    default: '0',
  },
} as const satisfies Shapes;

export const RUN_FIELDS = {
  for: {
    kind: 'duration',
    about:
      'how long faults are injected, before the settle phase; the default grows to fit the timeouts, the periodic timers and the faults',
    default: '10s',
    positive: true,
  },
  settle: {
    kind: 'duration',
    about:
      'duration of the settle phase, in which faults are healed, nodes restart, the workload continues and liveness is checked. With 0, no liveness property is checked by default. The default grows to fit the timeouts',
    default: '3s',
  },
  periods: {
    kind: 'count',
    about:
      'how many periods of the slowest periodic timer the default `for` covers at least; with 0, it does not wait for a timeout after a fault either',
    default: 5,
  },
  timeScale: {
    kind: 'factor',
    about:
      'the factor for the times of a built-in protocol that the scenario does not write; by default, it fits the network and the disks',
    default: null,
  },
  seeds: {
    kind: 'special',
    special: 'seeds',
    about: 'an inclusive range A..B, a number N for 1..N, or a list of ranges and single seeds',
    default: '1..20',
  },
  seed: { kind: 'count', about: 'run only this seed; use either this field or `seeds`', default: null },
  start: {
    kind: 'durations',
    about:
      'the time at which each node starts, sampled per node. Periodic timers then count from it, so with 0 they are all in step. Without this field, each seed draws their phases',
    default: null,
  },
  startRole: {
    kind: 'special',
    special: 'role',
    about: 'the role in which a node without a fixed role starts',
    default: "the first of the protocol's `heldRoles` that is not its `leaderRole`",
  },
  timerPhases: {
    kind: 'flag',
    about:
      "whether the seed draws the phases of periodic timers in a scenario with `steps` too; the player's Save steps sets it",
    default: false,
  },
  includesStartUp: {
    kind: 'flag',
    about: 'whether time 0 is the start of programs that have `ready`, so that faults can interrupt their first start',
    default: false,
  },
  tests: {
    kind: 'special',
    special: 'roles',
    about:
      'the roles whose programs must finish before the run ends; other roles may run for ever. By default, splitbrain infers this from what each program does',
    default: null,
  },
} as const satisfies Shapes;

export const RETRY_FIELDS = {
  attempts: { kind: 'count', about: 'maximum attempts per operation, including the first', default: 20, atLeast: 1 },
  backoff: { kind: 'durations', about: 'delay between attempts, sampled per retry', default: '10..50ms' },
  growth: { kind: 'factor', about: 'factor by which the backoff grows after each attempt', default: '1x' },
  longest: {
    kind: 'duration',
    about: 'upper limit for the backoff; without `growth`, there is no limit unless you set one',
    default: '1s',
    positive: true,
  },
  jitter: { kind: 'share', about: 'maximum percentage by which a backoff is randomly shortened', default: '0%' },
  budget: {
    kind: 'share',
    about:
      'number of retries allowed, as a percentage of operations. A client can save up at most ten unused retries, and abandons an operation if none are left. 0% disables retries',
    default: null,
  },
  breaker: {
    kind: 'section',
    about:
      'circuit breaker: after consecutive failures, the client stops sending for a while and then sends one trial request',
    default: null,
    fields: {
      failures: {
        kind: 'count',
        about: 'number of consecutive timeouts or refusals that opens the circuit breaker',
        default: 5,
        atLeast: 1,
      },
      pause: { kind: 'duration', about: 'how long the circuit breaker stays open', default: '1s', positive: true },
    },
  },
} as const satisfies Shapes;

export const KEY_FIELDS = {
  count: { kind: 'count', about: 'number of keys', default: 4, atLeast: 1 },
  skew: {
    kind: 'number',
    about: 'Zipf exponent: key k is chosen with weight 1/k^skew; 0 is uniform',
    default: 0,
    atMost: 10,
  },
} as const satisfies Shapes;

export const PHASE_FIELDS = {
  mixed: { kind: 'duration', about: 'how long clients use the whole mix and all keys', default: '0s' },
  oneKey: { kind: 'duration', about: 'how long all clients then use the first key', default: '0s' },
  readOnly: {
    kind: 'duration',
    about: 'how long clients then use only the reads of the mix; they are idle if it has none',
    default: '0s',
  },
  idle: { kind: 'duration', about: 'how long clients then start no operations', default: '0s' },
} as const satisfies Shapes;

export const MAELSTROM_FIELDS = {
  rate: { kind: 'rate', about: 'operation rate of all clients together', default: '5/s' },
  keyCount: {
    kind: 'count',
    about: 'number of keys in use at a time, for the transaction and kafka workloads',
    default: 10,
    atLeast: 1,
    atMost: 1000,
  },
  maxTxnLength: {
    kind: 'count',
    about: 'maximum number of reads and writes per transaction',
    default: 4,
    atLeast: 1,
    atMost: 1000,
  },
  maxWritesPerKey: { kind: 'count', about: 'number of writes after which a key is replaced', default: 16, atLeast: 1 },
  recovery: {
    kind: 'duration',
    about: 'time from the start of the settle phase to the final reads, if the workload has any',
    default: '10s',
  },
} as const satisfies Shapes;

export const CLIENT_FIELDS = {
  count: {
    kind: 'count',
    about: 'number of clients, named c1, c2, …; 0 if the protocol does not serve clients',
    default: 3,
  },
  workload: {
    kind: 'special',
    special: 'workload',
    about: 'the workload that clients run',
    default: "the protocol's first workload",
  },
  from: {
    kind: 'special',
    special: 'roles',
    about:
      'the roles whose programs are the clients, and report their operations in the events file. Of the other fields, only `workload` then applies, and it has no default',
    default: 'none',
  },
  rate: {
    kind: 'rate',
    about:
      'operation rate per client; if the client is busy, the next operation is postponed rather than queued. Defaults to 40/s unless think is set',
    default: null,
    positive: true,
  },
  think: {
    kind: 'durations',
    about: 'think time between a response and the next operation; can be combined with `rate`',
    default: null,
  },
  arrivals: {
    kind: 'choice',
    about:
      'closed: a client waits for a response before it starts the next operation; open: operations arrive as a Poisson process at the given rate, ' +
      'with up to 1000 in flight per client',
    default: 'closed',
    of: ['closed', 'open'],
  },
  until: {
    kind: 'choice',
    about: 'when clients stop starting operations: when the settle phase begins, or at the end of the run',
    default: 'end',
    of: ['end', 'settle'],
  },
  finalReads: {
    kind: 'flag',
    about: 'in the settle phase, clients only read, and send each read to the next server',
    default: false,
  },
  ask: {
    kind: 'special',
    special: 'servers',
    about:
      'the server that a client contacts first: sticky (the server that it used last), any (a random server) or nearest (the server with the lowest latency). A list is like sticky, but a client chooses only among these servers unless it is redirected. With `{ any: LIST }`, every operation begins at a listed server. With open arrivals, each concurrent request keeps a server of its own, as in a connection pool, unless you write `sticky`',
    default: 'sticky',
  },
  keys: {
    kind: 'section',
    about: 'the keys that operations access',
    default: '4, chosen uniformly',
    fields: KEY_FIELDS,
    shorthand: 'count',
  },
  mix: {
    kind: 'special',
    special: 'mix',
    about: 'relative weights of the operations; unlisted operations have weight 0',
    default: "the workload's default mix",
  },
  phases: {
    kind: 'section',
    about: 'a cycle of workload phases, which repeats until the settle phase begins',
    default: null,
    fields: PHASE_FIELDS,
  },
  timeout: {
    kind: 'duration',
    about:
      "timeout per attempt; each client's default grows to four times the slowest mean round trip that its request needs",
    default: '100ms',
    positive: true,
  },
  hedge: {
    kind: 'duration',
    about:
      'if there is no response after this delay, the client sends the request to a second server and uses the first response; the extra request counts against the retry budget. A delay has no effect unless it is below `timeout`',
    default: null,
    positive: true,
  },
  retry: {
    kind: 'section',
    about: 'retry policy. Clients follow redirects immediately. If the last attempt fails, the outcome is unknown',
    default: null,
    fields: RETRY_FIELDS,
  },
  maelstrom: {
    kind: 'section',
    about:
      'makes the clients generate operations as Maelstrom does: each uses one server, never retries, and stops when the settle phase begins. Of the other fields, only `count`, `workload` and `timeout` then apply',
    default: null,
    fields: MAELSTROM_FIELDS,
  },
} as const satisfies Shapes;

/** The default request rate of a client, used if neither `rate` nor `think` is set. */
export const USUAL_RATE_PER_SECOND = 40;

export const EXPECT_FIELDS = {
  always: {
    kind: 'special',
    special: 'properties-or-all',
    about: 'safety properties, checked during the run and at its end; may be empty',
    default: 'all properties that the protocol and workload guarantee; none if `violated` names one',
  },
  eventually: {
    kind: 'special',
    special: 'eventually',
    about: 'liveness properties, each with a time bound',
    default:
      "the protocol's liveness properties, each with its default limit after the settle phase begins; none if `violated` is set",
  },
  implied: {
    kind: 'special',
    special: 'properties',
    about: 'liveness properties that are checked without a deadline, and fail only if the faults have stopped them',
    default:
      "the properties that follow from the protocol's definition or from what its nodes do; none if `eventually` is empty",
  },
  calmLatency: {
    kind: 'durations',
    about: 'the latency of every link after the end of the run. Hunts set it if their timing is hostile',
    default: null,
  },
  calmSync: {
    kind: 'durations',
    about: 'replaces `disk.sync` after the end of the run. Hunts set it if their timing is hostile',
    default: null,
  },
  leastWait: {
    kind: 'duration',
    about:
      'the least extra time that a run gets to reach a goal without a written limit. Hunts set it if your deadline is long',
    default: '0s',
  },
  mayStop: {
    kind: 'special',
    special: 'may-stop',
    about: 'operations, keys, clients and servers that need not work again after the faults',
    default: 'none',
  },
  sometimes: {
    kind: 'special',
    special: 'marks',
    about: 'coverage marks that at least one seed must reach',
    default: 'none',
  },
  never: {
    kind: 'special',
    special: 'forbidden-marks',
    about: 'coverage marks that no seed may reach',
    default: 'none',
  },
  violated: {
    kind: 'special',
    special: 'properties',
    about:
      'the scenario passes only if each listed property is violated in at least one seed. It turns off the default of `eventually`, and that of `always` if it names a safety property',
    default: 'none',
  },
  known: {
    kind: 'special',
    special: 'findings',
    about: 'findings that are reported but do not fail a seed',
    default: 'none',
  },
  metrics: {
    kind: 'special',
    special: 'metrics',
    about:
      'bounds on metrics across all seeds; each key is `name[.stat]`, and each value sets `atMost` or `atLeast`, and for a percentile optionally `confidence`',
    default: 'none',
  },
  outageThreshold: {
    kind: 'duration',
    about: 'a longer wait for service counts as an outage, which fails a run only through a bound in `metrics`',
    default: '1s',
    positive: true,
  },
} as const satisfies Shapes;

/** The search budgets of `splitbrain explore`. Each budget is a total across all nodes. */
export const EXPLORE_FIELDS = {
  crashes: {
    kind: 'count',
    about: 'maximum number of crashes; a crashed node can restart at any time',
    default: 1,
    atMost: 9,
  },
  pauses: { kind: 'count', about: 'maximum number of long process pauses', default: 0, atMost: 9 },
  duplicates: {
    kind: 'special',
    special: 'number-or-any',
    about: 'maximum number of duplicated messages. With `any`, `--steps` has far fewer orderings to search',
    default: 'any if the protocol tolerates `link` faults, otherwise 0',
  },
  retries: {
    kind: 'count',
    about:
      'maximum total number of retries of commands that were not rejected; a client may send a retry to any server',
    default: 1,
    atMost: 9,
  },
  tornWrites: {
    kind: 'flag',
    about: 'if true, a prefix of the unsynced writes may survive a crash',
    default: false,
  },
  timers: {
    kind: 'special',
    special: 'firings',
    about:
      'maximum number of times each timer fires across all nodes: one number for all timers, or a map by timer name',
    default: 'set by the protocol, otherwise 2',
  },
  commands: {
    kind: 'special',
    special: 'commands',
    about: 'the commands that clients issue in order, with one list per client',
    default: "two clients, for the workload's first two operations, after one that sends all operations in turn",
  },
  changes: {
    kind: 'special',
    special: 'changes',
    about:
      'membership changes, if the protocol supports them; each change is sent to the leader once, at an arbitrary time',
    default: 'none',
  },
  reach: {
    kind: 'special',
    special: 'goal',
    about: 'a coverage mark or a state to search for, instead of a violation',
    default: 'none',
  },
  allowUnchecked: {
    kind: 'flag',
    about:
      'allow the search to pass even if the report lists unchecked items, such as liveness, metrics or random values',
    default: false,
  },
} as const satisfies Shapes;

/** The top-level fields of a scenario file. */
export const FIND_FIELDS = {
  smallest: { kind: 'text', about: 'the dotted path of the setting to minimise, as for `--set`', default: null },
  largest: { kind: 'text', about: 'the setting to maximise; an alternative to `smallest`', default: null },
  in: {
    kind: 'text',
    about: 'the range to search, such as `50ms..2s`, `3..9`, `10..500/s` or `0..20%`',
    default: null,
  },
} as const satisfies Shapes;

export const SCENARIO_FIELDS = {
  scenario: { kind: 'special', special: 'name', about: 'scenario name, in kebab-case', default: null, required: true },
  about: { kind: 'text', about: 'one-sentence description', default: null },
  savedBy: {
    kind: 'text',
    about: 'the release of splitbrain that saved this regression; `shrink`, `--keep` and `hunt` write it',
    default: null,
  },
  extends: {
    kind: 'special',
    special: 'extends',
    about:
      'a scenario to inherit from; sections are merged field by field, lists are replaced, and `null` removes a field',
    default: 'none',
  },
  directory: {
    kind: 'text',
    about:
      "the directory in which the paths of a `protocol` with `run` or `system` start, if that is not this file's own",
    default: null,
  },
  tags: { kind: 'special', special: 'tags', about: 'labels for `run --tag`', default: 'none' },
  skip: {
    kind: 'special',
    special: 'skip',
    about: 'makes `run` report the scenario as skipped instead of running it',
    default: 'false',
  },
  protocol: {
    kind: 'special',
    special: 'protocol',
    about:
      'a protocol name, { use: name or ./file.js, option: value, … }, or a map with `run`, `main`, `system` or `preset`',
    default: null,
    required: true,
  },
  nodes: {
    kind: 'special',
    special: 'nodes',
    about: 'the total number of nodes, or the number of nodes for each role',
    default: 'set by the protocol',
  },
  options: {
    kind: 'special',
    special: 'node-options',
    about:
      'protocol options for individual nodes, keyed by node, role or region; a role accepts and ignores an option that it does not read',
    default: 'none',
  },
  regions: {
    kind: 'special',
    special: 'regions',
    about:
      'the nodes and clients in each region, keyed by region name; faults, triggers and links can refer to a region. A fault on a region hits only those that it lists; `network.unplaced` gives the others their latencies',
    default: 'none',
  },
  clients: {
    kind: 'section',
    about: 'the clients and their workload',
    default: null,
    fields: CLIENT_FIELDS,
    shorthand: 'count',
  },
  network: { kind: 'section', about: 'the links between all nodes and clients', default: null, fields: NETWORK_FIELDS },
  disk: { kind: 'section', about: "the nodes' disks", default: null, fields: DISK_FIELDS },
  clocks: { kind: 'section', about: "the nodes' clocks", default: null, fields: CLOCK_FIELDS },
  run: { kind: 'section', about: 'run duration and seeds', default: null, fields: RUN_FIELDS },
  given: {
    kind: 'special',
    special: 'states',
    about: 'the state of each node at time 0, for a worked example',
    default: 'empty disks',
  },
  steps: {
    kind: 'special',
    special: 'steps',
    about: 'commands of the player that the run takes first; it then continues normally',
    default: 'none',
  },
  faults: { kind: 'special', special: 'faults', about: 'scripted faults', default: 'none' },
  nemesis: { kind: 'special', special: 'nemesis', about: 'random faults', default: 'none' },
  drills: {
    kind: 'special',
    special: 'drills',
    about: 'runs one variant for each single failure of a role, a region or a link, and compares them in a table',
    default: 'none',
  },
  bug: { kind: 'special', special: 'bug', about: "one of the protocol's planted bugs", default: 'none' },
  expect: {
    kind: 'section',
    about: 'what to check; each key has its own default',
    default: null,
    fields: EXPECT_FIELDS,
  },
  explore: {
    kind: 'section',
    about: 'budgets for bounded model checking (`splitbrain explore`); ignored by `splitbrain run`',
    default: null,
    fields: EXPLORE_FIELDS,
  },
  find: {
    kind: 'section',
    about: 'makes `run` search for the smallest or largest value of a setting with which the scenario passes',
    default: null,
    fields: FIND_FIELDS,
  },
  variants: {
    kind: 'special',
    special: 'variants',
    about:
      'named sets of overrides, in which fields are identified by dotted path; each variant runs as a separate scenario',
    default: 'none',
  },
  matrix: {
    kind: 'special',
    special: 'matrix',
    about: 'a list of values for each dotted field path; every combination of values runs as a separate scenario',
    default: 'none',
  },
} as const satisfies Shapes;
