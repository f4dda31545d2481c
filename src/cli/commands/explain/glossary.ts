/** The glossary that `explain` and `list words` print. `docs/reference/glossary.md` is generated from it. */
export const glossary: Readonly<Record<string, string>> = {
  // Faults
  fault:
    'A malfunction of one component, such as a crash or a lost message. Metrics count a fault, and any others that begin before the service has recovered, as one.',
  failure: 'Incorrect behaviour that a user can observe. Fault tolerance prevents faults from causing failures.',
  partition: 'A network fault that splits the nodes into groups. The groups keep running but cannot reach each other.',
  'byzantine fault': 'Arbitrary behaviour by a node, such as lying or sending conflicting messages to different peers.',
  'split brain': 'A state in which two nodes both act as the leader and both serve clients.',
  'permanent fault':
    'A fault whose effect does not end, such as a crash `for: forever` or a wiped disk. Liveness properties leave out a node that it stops, or cuts off from a majority.',
  'disruptive fault':
    'A fault that crashes or pauses a node, cuts links, blocks a disk, deploys a program or costs the leader its role.',
  'fault model': 'The faults that a protocol is designed to tolerate. `splitbrain explain PROTOCOL` lists them.',
  'blocked disk': 'A disk on which no sync completes. The `disk` fault causes it with `stall: true`.',

  // Detection and recovery
  heartbeat: 'A periodic message that shows its sender is alive. A node suspects a peer whose heartbeats stop.',
  suspicion:
    "A failure detector's belief that a node has crashed. A suspicion can be wrong, because the node may only be slow.",
  failover: 'The replacement of a failed leader or primary by another node.',
  recovery: 'The return to normal service after a fault: client operations complete, and every replica catches up.',
  snapshot: 'A copy of the state at one point in the log. A snapshot replaces the log entries up to that point.',

  // Measurements
  metric: 'A measurement in virtual time, such as `recovery-time`, or a count or fraction, such as `availability`.',
  sample: 'One value of a metric. A run can give several, such as one for each fault.',
  'censored sample':
    'A sample whose run ended before the measured event, or whose recovery the end of a fault cut short. Reports show the observed part as a lower limit.',
  'unobserved time':
    'Time in which no request shows whether the service works. A bound that depends on such time is inconclusive.',
  percentile: 'The value that a given fraction of the samples does not exceed: half for `p50`, and 99 % for `p99`.',
  bound: 'A limit on a metric, set with `atMost` or `atLeast` under `expect.metrics`.',
  answer: 'A response in which an operation succeeds, or the data model refuses it, as with an overdraft.',
  outage: 'A period, longer than the outage threshold, in which more clients wait for an answer than get one.',
  'outage threshold':
    'The longest wait that still counts as service, 1 s by default. The field `expect.outageThreshold` sets it.',
  'start-up': 'The period from the start of a run until the first answer.',

  // Replication and agreement
  replica: 'One of several nodes that store the same data, so that the data survives the loss of some of them.',
  leader: 'The node that orders client requests. If it fails, the other nodes elect a new one.',
  quorum:
    'A set of nodes, usually a majority, that overlaps every other quorum. Each quorum therefore learns what earlier quorums stored.',
  vote: "A node's support for a candidate or a value. A node votes at most once per term or ballot.",
  epoch:
    'A number that increases with each new leader, so that nodes can detect stale messages. An epoch is called a term in Raft, a ballot in Paxos and a view in primary-backup.',
  term: "Raft's name for an epoch. Each election starts a new term, and a term has at most one leader.",
  ballot: "Paxos's name for an epoch: a numbered attempt to choose a value. Proposers never share a ballot number.",
  view: 'The name for an epoch in primary-backup and PBFT. Each view has a number and a primary.',
  lease: 'A lock or other right that expires after a fixed time. Leases are safe only if clock drift is bounded.',
  consensus: 'The problem of making several nodes agree on one value even though some of them may fail.',
  'in doubt':
    'A participant is in doubt from its yes vote until it learns whether the transaction commits. It is blocked if that decision does not arrive in time.',
  role: 'The code that a node runs, such as `coordinator` or `participant`. In the API, `role` also names a state that a node enters and leaves, such as `leader`.',

  // Guarantees
  log: 'The sequence of commands that every replica applies in the same order.',
  commit: 'The point after which a command or transaction is permanent, even if nodes crash.',
  durable: 'Stored on disk so that it survives a crash. A write is not durable until it has been synced.',
  safety: 'A property which states that something bad never happens. A single state can violate a safety property.',
  liveness:
    'A property which states that something good eventually happens. Scenarios list these under `expect.eventually`, with a deadline or with `within: forever`.',
  invariant:
    'A safety property that must hold in every state of a run. Scenarios list invariants under `expect.always`.',
  assertion:
    'A safety check on the internals of one implementation. Unlike a property of the protocol, it may not hold for other correct implementations.',
  idempotent:
    'An operation is idempotent if repeating it has no further effect. A client can safely retry it after a timeout.',
  'eventual consistency': 'The guarantee that replicas converge once writes stop. Until then, reads may disagree.',

  // Verdicts
  property: 'A safety or liveness condition that every run must satisfy.',
  check: 'Anything under `expect`: a property, a bound on a metric, or a mark that must or must not be reached.',
  violation: 'Evidence from a run that a property does not hold.',
  verdict: 'The result of a seed or a scenario: pass, fail or inconclusive.',
  inconclusive: 'The verdict if evidence is missing, or if a gap in the simulator may have caused a failure.',
  diagnostic:
    'A remark in a report about missing evidence or a probable mistake. `splitbrain explain` looks it up by its words.',
  warning: 'A remark about something that may be wrong. It fails a run only with `--deny-warnings`.',
  note: 'A remark that qualifies a result, and never changes the verdict.',
  deadline: 'The time `within` which a liveness property must hold.',
  'default limit':
    'The time that splitbrain allows for a recovery if a scenario has no `within`. It is an estimate, so a later recovery is only inconclusive.',
  interrupted:
    'A deadline that counts from a fault is interrupted if another fault starts before it. A miss is then waived: the report names it, but the seed does not fail.',
  'extra time':
    'Time that a run gets after its settle phase if something has not recovered yet. No message is lost at random in it, so it shows whether the system is slow or stuck. Metrics do not cover it.',
  horizon:
    'The end of the wait for a goal in the extra time, after at least 150 s. A goal that is not reached by then fails the seed.',
  'quiet time':
    'The time for which a failure detector must be right without a break, after the last fault. It follows from the timeouts of the detector.',
  'permanent outage':
    'Some operations, a server or a liveness property do not work again, even in the extra time. `expect.mayStop` allows that.',
  implied:
    'A liveness property is implied if splitbrain checks it although the scenario does not list it. It has no deadline, and fails only if the faults have stopped it.',
  baseline: 'A stored report with which `--baseline` compares the verdicts and metrics of new runs.',
  gate: 'The command that a CI job runs: the scenarios, the saved regressions and a hunt, with one exit code.',
  regression: 'A shrunk scenario that is kept as a test, or a metric that is worse than its baseline.',
  gone: 'A saved regression is GONE if seeds that would probably have failed now pass. A much longer timeout can still hide its bug.',
  unconfirmed:
    'A saved regression is UNCONFIRMED if it passes, but its seeds might have missed the bug. The exit code is 0. Keep the file, and run a longer hunt to look for the bug again.',

  // Testing
  scenario: 'A YAML file that describes a cluster, its workload, the faults and the checks.',
  run: 'One simulation of a scenario with one seed.',
  client:
    'A simulated user of the system, such as c1. It has one operation in flight at a time, or up to 1,000 with `arrivals: open`.',
  workload: 'The operations that the clients invoke, and the data model that defines their results.',
  operation: 'One request of a client, from its invocation to its response, including retries.',
  history: 'The invocations and responses of all client operations in a run.',
  observation: 'An event that a node reports to the checkers, such as becoming leader.',
  trace: 'All events of a run, in order. `splitbrain replay` prints it.',
  unchecked:
    'A check is unchecked if the scenario would usually have it, and it got no verdict. A report lists it under `not checked`.',
  artifact: 'A JSON file with the scenario, seed and overrides needed to replay a failure.',
  shrinking: 'Reducing a failing scenario while preserving the violation.',
  matrix: 'A list of values for each of several parameters. Each combination of values runs as a separate scenario.',
  drill: 'A variant that `drills` generates, with one single failure, such as the crash of the leader or of a region.',
  shard: 'The part of a sweep or hunt that `--shard` selects, usually for one machine.',
  preset: 'A configuration of a built-in protocol with the settings of a real product.',
  world: 'In the API, the simulated nodes, network, disks and clocks of a run.',
  seed: 'The number that determines every random choice in a run. The same scenario and seed always produce the same run.',
  sweep: 'The runs of a scenario over a range of seeds. Metrics and some checks apply to all seeds together.',
  'virtual time':
    'The simulated clock. Virtual time jumps from one event to the next, so simulating minutes can take only milliseconds.',
  'trace hash': 'A hash of all events in a run. Comparing trace hashes shows whether two runs were identical.',
  'fault phase': 'The first part of a run, in which faults are injected. `run.for` sets its length.',
  settle:
    'The phase after `run.for`. All faults but the permanent ones end when it starts, and the system should recover in it. Extra time may follow.',
  nemesis: 'The part of a scenario that injects faults at random. The name comes from Jepsen.',
  mark: 'A named coverage point that a run can reach, such as a split vote. `expect.sometimes` and `expect.never` check marks.',
  'planted bug':
    'A deliberate bug in a protocol, enabled with `bug` or `--bug`. A planted bug shows that the checkers catch that kind of bug.',
  variant: 'A named set of overrides in a scenario file. Each variant runs as a separate scenario.',
  control: 'The same seed without faults. It shows what the system is meant to do, such as whether a program finishes.',
  'negative control':
    'A scenario that is expected to violate a property (`expect.violated`). Such a scenario passes only if the violation is found.',
  counterexample: 'A run that violates a property, shown as the events that led to the violation.',
  'bundled scenario': 'An example scenario that ships with splitbrain. `splitbrain list scenarios` lists them.',
  hunt: 'Fuzzing. `splitbrain hunt` tests a protocol with generated scenarios and shrinks each failure.',
  'generated scenario': 'A scenario that `splitbrain hunt` creates from a seed, with a random environment and faults.',
  configuration:
    'In a hunt, the protocol, options and workload that several scenarios share. In a protocol, the members of the cluster.',
  probe: "A trial run in which `splitbrain hunt` measures a protocol's timing.",
  work: "The measure of a hunt's budget. It counts simulated events instead of seconds, so it is the same on every machine.",
  finding:
    'The failures that have the same property and the same cause, such as the same error at the same place in a program.',
  corpus: 'A directory in which `splitbrain hunt` stores its findings and progress.',
  explore:
    "Bounded model checking. `splitbrain explore` searches the possible event orderings within a scenario's budgets.",
  deviation:
    'A departure from the default schedule in `splitbrain explore`, such as a lost or reordered message, an early timer or a crash.',

  // Teaching
  picture: "The player's drawing of a protocol's state, such as the logs of Raft or the ballots of Paxos.",
  'worked example':
    'A scenario that starts from a `given` state or takes written `steps`, like a figure in a textbook.',

  // Real programs
  'native program': 'An unmodified Linux executable that runs as a node.',
  system:
    'An installed product, such as Redis, together with the commands, driver and checks that run it as native programs.',
  driver: "A program that translates the clients' operations into a real server's protocol.",
  gap: 'A feature that a program needs but splitbrain does not simulate.',
  'thread delay': 'A short, random delay of a native thread at a system call. The field `stalls` controls it.',
};

/** Other names for glossary terms. */
export const synonyms: Readonly<Record<string, readonly string[]>> = {
  hunt: ['fuzzing', 'fuzz'],
  explore: ['model checking'],
  mark: ['coverage point'],
  check: ['expectation'],
  'censored sample': ['censored', 'unfinished', 'lower limit', 'cut short', 'cuts a recovery short'],
  'permanent outage': ['hang'],
  settle: ['settle phase'],
};

/** Words that lead to a term without being listed: its other forms, and the terms of earlier releases. */
const related: Readonly<Record<string, readonly string[]>> = {
  leader: ['office', 'office holder', 'leadership'],
  'planted bug': ['mistake'],
  counterexample: ['story'],
  unchecked: ['account'],
  'bundled scenario': ['gallery'],
  'generated scenario': ['world'],
  world: ['engine'],
  deviation: ['surprise', 'accident'],
  fault: ['incident', 'degrading fault', 'degrading', 'degrade', 'degraded'],
  'permanent fault': ['permanent', 'lasting fault', 'lasting', 'lost'],
  'disruptive fault': ['disruptive', 'disabled'],
  'fault model': ['tolerated'],
  failover: ['vacancy'],
  suspicion: ['observer'],
  metric: ['figure'],
  percentile: ['p50', 'p90', 'p99'],
  answer: ['answered', 'served'],
  outage: ['wait', 'stall', 'stalled', 'abnormal stall', 'abnormal', 'limit', 'interruption'],
  'in doubt': ['blocked'],
  finding: ['cause'],
  role: ['fixed role', 'held role', 'state'],
  check: ['listed'],
  deadline: ['window'],
  'extra time': ['continuation'],
  'permanent outage': ['stopped', 'demanded'],
  diagnostic: ['fact'],
  work: ['costly'],
  violation: ['violated'],
  verdict: ['pass', 'fail'],
  shrinking: ['shrink', 'shrunk'],
};

/** Finds the glossary terms for a name or synonym, ignoring case, hyphens and the ending of a plural. */
export function glossaryTerms(name: string): readonly string[] {
  const wanted = folded(name);
  const matches = (word: string) => [word, `${word}s`, word.replace(/y$/, 'ies')].includes(wanted);
  const namesOf = (term: string) => [term, ...(synonyms[term] ?? []), ...(related[term] ?? [])];
  return Object.keys(glossary).filter((term) => namesOf(term).map(folded).some(matches));
}

function folded(name: string): string {
  return name.toLowerCase().replaceAll('-', ' ');
}
