/** The introduction of the reference page, with a complete example. */
export const OPENING_NOTES: readonly string[] = [
  '# The scenario file',
  'A scenario is a YAML file that defines the cluster, the faults to inject and the properties to check. Only `scenario` and ' +
    "`protocol` are required. This page is generated from the validator's field tables.",
  `\`\`\`yaml
scenario: raft-leader-crash
about: The leader crashes, and the other servers restore service within a second.
protocol: { use: raft, electionTimeout: 150..300ms, heartbeat: 50ms }
nodes: 5
clients: { count: 3, workload: register, rate: 40/s, keys: 4, mix: { read: 1, write: 1, cas: 1 } }
network: { latency: 2..10ms, loss: 1%, links: [{ from: n1, to: [n2, c1], latency: 50ms }] }
run: { for: 15s, settle: 3s, seeds: 1..200 }
faults:
  - { at: 2s, crash: leader, for: 4s }
  - { when: { send: RequestVoteReply, to: n3, nth: 2 }, message: drop }
nemesis:
  - { crash: any, every: 3s, for: 200ms..2s, between: [7s, 11s], keep: majority }
expect:
  always: [election-safety, linearizable]
  eventually: [{ progress: true, within: 1s, after: settle }]
  sometimes: [retry-answered]
  metrics: { recovery-time.p99: { atMost: 2s }, available-time: { atLeast: 95% } }
matrix: { nodes: [3, 5], network.loss: [0%, 5%] }
\`\`\``,
  'Nodes are named `n1`, `n2`, …, or after their role if the protocol has fixed roles: `coordinator1`, `participant1`, `view1`. ' +
    'Clients are named `c1`, `c2`, ….',
];

/** The reference sections on value syntax and dotted paths. */
export const VALUE_NOTES: readonly string[] = [
  '## Values',
  [
    '- Durations: `50us`, `20ms`, `1.5s`, `5m`, `1h`, in whole microseconds. Rates: `40/s`, `3/m`, `10/h`. Percentages: `1%`. ' +
      'Drift: `200ppm`, `2%`. Factors: `10x`. Sizes and bandwidth: `64MB`, `1MB/s` (`B`, `KB`, `MB` or `GB`, in powers of 1000).',
    '- Counts are plain integers. Every quantity other than `0` requires a unit.',
    '- A range `LOW..HIGH` is inclusive. If the lower bound has no unit, it uses the unit of the upper bound: `150..300ms`. ' +
      'A new value is sampled each time the range is used. A range of percentages is equivalent to its midpoint.',
    '- Seeds: `A..B` is a range, and `N` means `1..N`. In a list, a number is a single seed: `[7, 100..199]`. To run one seed, write `seed: 13`.',
    '- Files are limited to 1 MB and 50 levels of nesting. YAML anchors and aliases are supported. YAML warnings are treated as errors.',
  ].join('\n'),
  '## Dotted paths',
  '`--set`, `variants` and `matrix` identify a field by its dotted path, such as `network.loss`, `faults.0.at` or `expect.metrics.recovery-time.p99.atMost`. ' +
    'Shorthands are expanded first (`protocol: raft` becomes `protocol.use: raft`, and `clients: 3` becomes `clients.count: 3`). ' +
    'If a key itself contains dots, the longest existing key that matches the path is used. Missing keys are created, and an index one past the end of a list appends an item.',
  '## Distributions',
];

/** The reference sections on fault timing and targets. */
export const TARGET_NOTES: readonly string[] = [
  'Faults that start at the same instant fire in file order, after any faults that end at that instant. If faults overlap, ' +
    'a node restarts or a link heals only when the last fault that affects it has ended. Every active fault ' +
    'ends when the settle phase begins, unless it lasts `forever`.',
  '### Targets',
  [
    '- A node (`n2`). The network faults `partition`, `isolate`, `block` and `link` also accept a client (`c1`).',
    '- A role (`leader`). For the leader, primary and coordinator roles, the fault selects the live node in that role with the highest term, ballot or epoch. For other roles, the fault selects ' +
      'a random node that has the role. If no node holds the role, the fault waits until one does.',
    '- A selector: `any` (one random live node), `{ any: 2 }`, `{ any: 2, of: follower }`, `{ all: follower }`, `all`, `minority` ' +
      '(⌊(n−1)/2⌋ random nodes) or `majority` (⌊n/2⌋+1 random nodes). These selectors choose among replicas and participants, and leave out a coordinator or view service.',
    '- A region (`east`), or the region that holds another target (`{ regionOf: leader }`).',
    '- `all-servers`: every server, including a coordinator or view service.',
    '- For the endpoints of `block` and `link`, write `{ any: 1 }` for one random node and `all` or `all-servers` for the other end. A plain `any` causes a warning, because it means one ' +
      'node in these faults, but every node in `when` and `network.links`.',
    '- A list of targets. Random choices exclude nodes that are already listed, so `[leader, any]` selects two nodes. The same applies to the groups ' +
      'of a partition, in which `all` and `all-servers` skip the nodes of other groups: `[[leader, any], [all]]`. A server that is in no group stays connected to every group.',
  ].join('\n'),
  'A target is resolved once, when the fault starts. Each protocol declares the faults that it ' +
    'tolerates. A scenario that injects other faults gets a warning and must set `always` or `violated` explicitly. `heal` is always allowed. `restart` ' +
    'and a failed or full disk count as a crash. A slow or stalled disk counts as a pause.',
];

/** The reference section on triggers. */
export const TRIGGER_NOTES: readonly string[] = [
  [
    '- A trigger fires once per run, at the `nth` match. With `every: true`, it fires at every match. Messages that are later lost also match.',
    '- `from`, `to` and `node` accept a node, a client, a role, `any`, `{ all: follower }`, or a list of these. They are resolved when the event occurs.',
    "- When a message is sent, the sender's earlier writes are durable.",
    '- `where` compares top-level fields with strings, numbers or booleans. `replay --verbose` shows the fields of each message. To match a node, use `from` or `to`.',
    '- All writes by one handler count as one event. A sync also counts as one event.',
    "- A trigger on a program's files can instead count each change, so that its fault comes [before the next system call](machine.md#faults-between-system-calls).",
    '- The fault can target the `sender` or `receiver`. For an event without a message, both names refer to the node on which the event occurred.',
    "- `observe` accepts the protocol's roles and its custom observations, whose names contain a colon (`lock:granted`). It also accepts these standard observations: OBSERVED.",
  ].join('\n'),
  'For example, `{ when: { write: votedFor, node: n2 }, crash: n2, for: 1s }` crashes n2 after it writes its vote but before the vote is durable.',
];

/** The reference section on random faults. */
export const NEMESIS_NOTES: readonly string[] = [
  '- With `swarm: true`, each seed disables a random half of the entries, but never all of them. The rates of the remaining entries are scaled by a factor between 0.5 ' +
    'and 2.\n' +
    '- With `when` and `chance`, a fault fires on protocol events: `{ when: { write: log }, chance: 1%, crash: sender, torn: true }`.\n' +
    '- A fault is skipped if it has no target or would violate `keep` or `max`.\n' +
    '- `default` includes each of the following entries if the protocol tolerates the fault:',
];

/** The reference section on expectations. */
export const EXPECTATION_NOTES: readonly string[] = [
  [
    '- `always: [property, …]` lists safety properties. `all` means every property that the workload or the protocol guarantees with the given options. An empty list ' +
      'checks nothing.',
    '- `eventually: [{ progress: true, within: 1s, after: settle }]` lists liveness properties. `after: start` measures from the start of the run. ' +
      '`after: anytime` checks consecutive windows throughout the run, regardless of faults. `after: crash` opens a window whenever a crash starts, and ' +
      '`after: crash.end` opens a window whenever a crash ends. A window is not checked if another fault starts during it. `within` defaults to 2 s or three times the longest timeout, whichever is longer. ' +
      '[Properties](properties.md#liveness) describes the default checks.',
    '- `violated: [property, …]` makes the scenario a negative control, which passes only if each listed property is violated in at least one seed. `always` and ' +
      '`eventually` then default to empty.',
    '- `metrics: { recovery-time.p99: { atMost: 900ms, atLeast: 1ms } }` sets bounds on metrics. A bound is inconclusive if there are no samples. ' +
      'With `{}`, a metric is reported but not checked.',
    '- `sometimes`, `violated`, `metrics` and the requirement that each fault fires apply to the whole sweep. If only some of the seeds run, the others could still have met such an expectation, so the report shows it as "not checked". A bound on every sample fails as soon as one sample breaks it.',
    '- A scenario fails if any run or expectation fails. Otherwise, it is inconclusive if anything could not be checked. In all other cases it passes.',
  ].join('\n'),
];

/** The reference section on variants and the matrix. */
export const VARIANT_NOTES: readonly string[] = [
  '## Variants and matrix',
  `\`\`\`yaml
variants:
  as-written: {}
  lossy: { network.loss: 5%, faults.0.for: 1s }
  calm: { faults.0: none }
matrix: { nodes: [3, 5], protocol.heartbeat: [20ms, 50ms] }
\`\`\``,
  '`variants` and `matrix` both override fields by dotted path. Every combination runs as a separate scenario, such as `name[lossy,nodes=3,heartbeat=20ms]`, and the results are ' +
    'reported in one table. To also run the unmodified file, add a variant with `{}`. Setting a fault to `none` removes it without changing when the other faults ' +
    'fire. Setting `faults` or `nemesis` to `none` removes all entries. `--variant lossy` or `--variant nodes=3` selects the combinations whose ' +
    'label contains that text. It is an error if a later variant or matrix setting completely replaces an earlier one. `--set` takes precedence over variants and the matrix, and removes the matrix axis that it sets.',
];
