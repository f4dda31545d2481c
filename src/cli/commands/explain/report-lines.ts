/** What the lines of a report mean, under the words with which they begin. `explain` prints this table. */
export const reportLines: Readonly<Record<string, string>> = {
  // The report of a scenario
  requests:
    'The operations that overlap a fault or its recovery, summed over all seeds. An operation failed if it was aborted or its client gave up. "without faults" gives the rate of answers and the fraction of failures in the rest of the run.',
  service: 'Metrics of the whole run. They fail a scenario only if `expect.metrics` sets a bound on them.',
  measured: 'Further metrics, each with its number of samples and its percentiles over all seeds.',
  responses: 'A chart of the answers per second from the start of the run to its end, averaged over the seeds.',
  leaders: 'The longest time for which two nodes both believed that they led. That alone violates no property.',
  blocked:
    'The seeds in which a participant voted yes, and then had to ask for the decision or waited for longer than the outage threshold.',
  mistakes:
    'The false suspicions of a failure detector. They fail a run only if they never cease, or if they exceed a bound.',
  decided: 'When Paxos decided, counted from the start of the run, or in how many seeds it did not.',
  safety: 'The safety properties that held. `--reporter verbose` lists them all.',
  liveness: 'The liveness properties that held.',
  'not checked': 'The checks that the protocol and workload usually have, and that got no verdict, with the reason.',
  'no cause was found':
    'No fault or setting that splitbrain recognises explains more than half of the outage. Replay the seed from the time at which the outage began.',
  'too few to rank':
    'The values that are marked ~ differ by too little for this number of seeds. Run more seeds to tell which is best.',

  // A failure
  'the failure needs':
    'splitbrain reran the seed without each fault, and lists those without which it passes. Their times and durations are those of this run, and not a minimum. `splitbrain shrink` shortens them.',
  'the stall began': 'The moment from which the system made no progress. It may lie long before the missed deadline.',
  cause:
    'What kept the service from working at the missed deadline, or during most of the longest outage, such as a missing majority.',
  states: "Each server's state and pending timers when the liveness property was violated.",
  'repeats since': 'What the nodes kept doing during a stall. Messages are listed under the timer that led to them.',
  reproduce: 'The command that runs this seed again, and prints its events.',

  // A hunt
  detectable:
    'The rarest failure that a hunt would have found with 95 % confidence. After N generated scenarios, that is one which occurs in 3 of N. Seeds are not counted, because those of one scenario tend to fail together.',
  checked: 'The properties that a hunt checked, with the number of seeds that exercised them.',
};
