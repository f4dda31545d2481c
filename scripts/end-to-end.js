// Defines what the end-to-end benchmark of `hunt` checks, and which planted bugs it leaves out.

/** Properties that are computed from the clients' history alone. */
const OF_HISTORIES = [
  ...['linearizable', 'ordered-sequential-consistency', 'strict-serializable', 'conservation'],
  ...['read-your-writes', 'monotonic-reads', 'progress', 'reads-converge'],
];

/** A protocol without clients is checked by its outputs: decisions, suspicions or diagnoses. */
const OF_OUTPUTS = [
  ...['agreement', 'validity', 'all-decided', 'ic1-same-plan', 'ic2-commander-obeyed'],
  ...['strong-completeness', 'eventual-strong-accuracy', 'correct', 'complete'],
];

export function endToEndProperties({ workloads }) {
  return workloads.length > 0 ? OF_HISTORIES : OF_OUTPUTS;
}

const RETRIED = 'The request times out, and the client retries it.';
const LOAD = 'Only the distribution of load changes.';

/**
 * The planted bugs that can neither give a client a wrong result nor stall it, each with the reason. A bug that harms
 * clients in a way that no history property checks does not belong here: it counts as missed.
 */
export const invisibleBugs = {
  'two-phase-commit': { 'aborts-on-reordered-votes': 'An abort is a legal result of any transaction.' },
  'quorum-replication': { 'repairs-nobody': 'A read quorum still overlaps every write quorum.' },
  'multi-primary': { 'drops-early': 'Gossip delivers the update again.', 'forgets-waiting': RETRIED },
  'hash-ring': {
    'draws-the-ring-anew': 'More keys move than necessary, but they move correctly.',
    'forgets-stragglers': 'A majority still has every write.',
  },
  'load-balancer': {
    'holds-grudges': LOAD,
    'counts-refused': LOAD,
    'starts-at-once': LOAD,
    'ignores-draining': RETRIED,
    'leaves-on-time': RETRIED,
    'turns-away-silently': RETRIED,
    'asks-again-itself': 'A page is served twice, but requests do not change any state.',
  },
};
