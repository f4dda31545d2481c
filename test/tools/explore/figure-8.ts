/** Five Raft servers that replicate one entry per message. No election has started at time 0. */
export const FIGURE_8 = `scenario: figure-8-by-hand
protocol: { use: raft, batch: 1, preVote: false, checkQuorum: false }
nodes: 5
clients: { count: 1, workload: register, keys: 1, rate: 1/s }
network: { latency: 10ms }
run: { for: 1s, settle: 500ms, seed: 1 }
`;

const vote = (candidate: string, voters: readonly string[]) => [
  `fire ${candidate} Election`,
  ...voters.flatMap((voter) => [
    `deliver ${candidate} ${voter} RequestVote`,
    `deliver ${voter} ${candidate} RequestVoteReply`,
  ]),
];
const append = (leader: string, follower: string) => [
  `deliver ${leader} ${follower} AppendEntries`,
  `deliver ${follower} ${leader} AppendEntriesReply`,
];

/**
 * Figure 8 of Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
 */
export const FIGURE_8_COMMANDS: readonly string[] = [
  // (a) n1 leads term 1 and replicates entry 2 only to n2.
  'fire n1 Election',
  'flush',
  'request c1 n1 write',
  'deliver c1 n1 Request',
  ...append('n1', 'n2'),
  // (b) n1 crashes. n5 leads term 2 and appends a different entry 2.
  'crash n1',
  'drop',
  ...vote('n5', ['n3', 'n4']),
  // (c) n5 crashes. n1 loses term 2, leads term 3, and replicates entry 2 to a majority.
  'crash n5',
  'drop',
  'restart n1',
  'fire n1 Election',
  'drop',
  ...vote('n1', ['n2', 'n3']),
  ...append('n1', 'n2'),
  ...append('n1', 'n3'),
  'drop n1 n3 AppendEntries',
  ...append('n1', 'n3'),
  // (d) n1 crashes. n5 loses term 3, leads term 4, and overwrites that entry.
  'crash n1',
  'drop',
  'restart n5',
  'fire n5 Election',
  'drop',
  'fire n5 Election',
  'flush',
];
