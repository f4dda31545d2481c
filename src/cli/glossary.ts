/** The glossary that `explain` and `list words` print. */
export const glossary: Readonly<Record<string, string>> = {
  // Faults
  fault: 'A malfunction of one component, such as a crash, a lost message or a lost disk write.',
  failure: 'Incorrect behaviour that a user can observe. Fault tolerance prevents faults from causing failures.',
  partition: 'A network fault that splits the nodes into groups. The groups keep running but cannot reach each other.',
  'byzantine fault': 'Arbitrary behaviour by a node, such as lying or sending conflicting messages to different peers.',
  'split brain': 'A state in which two nodes both act as the leader and both serve clients.',

  // Detection and recovery
  heartbeat: 'A periodic message that shows its sender is alive. A node suspects a peer whose heartbeats stop.',
  suspicion:
    "A failure detector's belief that a node has crashed. A suspicion can be wrong, because the node may only be slow.",
  failover: 'The replacement of a failed leader or primary by another node.',
  recovery: 'The return to normal service after a fault: client operations complete, and every replica catches up.',
  snapshot: 'A copy of the state at one point in the log. A snapshot replaces the log entries up to that point.',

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

  // Guarantees
  log: 'The sequence of commands that every replica applies in the same order.',
  commit: 'The point after which a command or transaction is permanent, even if nodes crash.',
  durable: 'Stored on disk so that it survives a crash. A write is not durable until it has been synced.',
  safety: 'A property which states that something bad never happens. A single state can violate a safety property.',
  liveness:
    'A property which states that something good eventually happens. In splitbrain, each liveness property has a time bound (`eventually`, `within`).',
  invariant:
    'A safety property that must hold in every state of a run. Scenarios list invariants under `expect.always`.',
  assertion:
    'A safety check on the internals of one implementation. Unlike a property of the protocol, it may not hold for other correct implementations.',
  idempotent:
    'An operation is idempotent if repeating it has no further effect. A client can safely retry it after a timeout.',
  'eventual consistency': 'The guarantee that replicas converge once writes stop. Until then, reads may disagree.',

  // Testing
  seed: 'The number that determines every random choice in a run. The same scenario and seed always produce the same run.',
  sweep: 'The runs of a scenario over a range of seeds. Metrics and some expectations apply to the whole sweep.',
  'virtual time':
    'The simulated clock. Virtual time jumps from one event to the next, so simulating minutes can take only milliseconds.',
  'trace hash': 'A hash of all events in a run. Comparing trace hashes shows whether two runs were identical.',
  settle: 'The last phase of a run. Faults are healed when it starts, and the system must recover before it ends.',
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
  explore:
    "Bounded model checking. `splitbrain explore` searches the possible event orderings within a scenario's budgets.",
  deviation:
    'A departure from the default schedule in `splitbrain explore`, such as a lost or reordered message, an early timer or a crash.',
};

/** Other names for glossary terms, including those that earlier releases printed. */
export const synonyms: Readonly<Record<string, readonly string[]>> = {
  leader: ['office', 'office holder', 'leadership'],
  'planted bug': ['mistake'],
  counterexample: ['story'],
  'bundled scenario': ['gallery'],
  hunt: ['fuzzing', 'fuzz'],
  'generated scenario': ['world'],
  explore: ['model checking'],
  deviation: ['surprise', 'accident'],
  mark: ['coverage point'],
};

/** Finds the glossary term for a name or synonym, ignoring case, hyphens and a plural `s`. */
export function glossaryTerm(name: string): string | undefined {
  const wanted = name.toLowerCase().replaceAll('-', ' ');
  return Object.keys(glossary).find((term) =>
    [term, ...(synonyms[term] ?? [])].some((each) => wanted === each || wanted === `${each}s`),
  );
}
