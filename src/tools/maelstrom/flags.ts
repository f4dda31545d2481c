/**
 * The flags of `maelstrom test`, as [syntax, description, default]. They are defined in src/maelstrom/core.clj of
 * Maelstrom 0.2.5 and in jepsen.cli of Jepsen 0.3.7.
 */
export const testFlags: readonly (readonly [syntax: string, about: string, preset?: string])[] = [
  ['-w, --workload <name>', 'the workload to run', 'lin-kv'],
  ['--node-count <n>', 'number of nodes, named from n0 (default: five nodes, n1 to n5)'],
  ['--nodes <names>', 'comma-separated node names, numbered from n0 or n1'],
  ['--concurrency <n>', 'number of clients; 2n means two per node', '1n'],
  ['--time-limit <seconds>', 'duration of the workload', '60'],
  ['--rate <n>', 'total requests per second across all clients', '5'],
  ['--latency <ms>', 'mean latency between nodes', '0'],
  ['--latency-dist <name>', 'constant, uniform or exponential', 'constant'],
  ['--topology <name>', 'grid, line, total, tree, tree2, tree3 or tree4', 'grid'],
  ['--nemesis <faults>', 'faults to inject, separated by commas: partition, kill or pause'],
  ['--nemesis-interval <seconds>', 'mean duration of a fault, and of the interval between faults', '10'],
  ['--availability <fraction>', 'the fraction of requests that must succeed, from 0 to 1, or total'],
  ['--consistency-models <names>', 'comma-separated isolation levels for transactions', 'strict-serializable'],
  ['--key-count <n>', 'number of keys in use at a time', '10'],
  ['--max-txn-length <n>', 'maximum number of reads and writes per transaction', '4'],
  ['--max-writes-per-key <n>', 'number of writes after which a key is replaced', '16'],
  ['--test-count <n>', 'number of runs, with the seeds 1 to n', '1'],
];

/** The flags that select what to print from the trace. */
export const logFlags = [
  ['--log-stderr', 'after the run, print what the nodes wrote to standard error'],
  ['--log-net-send', 'after the run, print the messages that were sent'],
  ['--log-net-recv', 'after the run, print the messages that were received'],
] as const;

const NO_SSH = 'Nodes run on this machine, so remove the flag.';

/** The flags of `maelstrom test` that have no equivalent, each with a remedy. */
export const unsupportedFlags: Readonly<Record<string, string>> = {
  '--nodes-file <file>': 'Use --node-count or --nodes.',
  '--username <name>': NO_SSH,
  '--password <text>': NO_SSH,
  '--strict-host-key-checking': NO_SSH,
  '--no-ssh': NO_SSH,
  '--ssh-private-key <file>': NO_SSH,
  '--leave-db-running': 'Nodes always stop when the run ends. To inspect the run, record it with --trace FILE.',
  '--logging-json': 'Use --reporter json for the results, or --trace FILE for every event.',
};

/** Maelstrom's other commands, each with a remedy. */
export const unsupportedCommands: Readonly<Record<string, string>> = {
  serve: 'To see a run in a browser, save its scenario with --print-scenario and open it with splitbrain view.',
  demo: "Maelstrom's demo programs are not included. To test one of them, run: splitbrain maelstrom test --bin PATH",
  doc: 'See docs/real-software/maelstrom.md.',
};

/** The values of the flags, as they were typed. */
export interface TestFlags {
  readonly workload: string;
  readonly nodeCount?: string;
  readonly nodes?: string;
  readonly node?: readonly string[];
  readonly concurrency: string;
  readonly timeLimit: string;
  readonly rate: string;
  readonly latency: string;
  readonly latencyDist: string;
  readonly topology: string;
  readonly nemesis?: string;
  readonly nemesisInterval: string;
  readonly availability?: string;
  readonly consistencyModels: string;
  readonly keyCount: string;
  readonly maxTxnLength: string;
  readonly maxWritesPerKey: string;
  readonly testCount: string;
}

export interface LogFlags {
  readonly logStderr?: true;
  readonly logNetSend?: true;
  readonly logNetRecv?: true;
}
