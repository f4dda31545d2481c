import { decidesOnce } from '../../../core/metrics/protocol/ballots.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';

/** Something that a user wants to do, and the line of YAML that does it. */
export type Recipe = readonly [goal: string, line: string];

/** The message after which a crash is most instructive. */
const KEY_MESSAGES: Readonly<Record<string, readonly [name: string, match: string]>> = {
  raft: ['RequestVote', 'RequestVote'],
  paxos: ['Accept', 'Accept'],
  'multi-paxos': ['Accept', 'Accept'],
  'two-phase-commit': ['commit', 'Decision, where: { outcome: commit }'],
  'three-phase-commit': ['PreCommit', 'PreCommit'],
  'primary-backup': ['Reply', 'Reply'],
};

/** A protocol that decides once has finished within milliseconds, so its faults wait for a ballot instead of a time. */
export function faultTiming(protocol: ProtocolDefinition, time: string): string {
  const message = decidesOnce(protocol) ? protocol.ballots?.messages[0] : undefined;
  return message === undefined ? `at: ${time}` : `when: { deliver: ${message} }`;
}

/** Returns entries for `faults` that use the protocol's own roles and messages. */
export function faultRecipes(protocol: ProtocolDefinition): readonly Recipe[] {
  const { name, leaderRole, countedRole, receives } = protocol;
  const start = faultTiming(protocol, '2s');
  const target = leaderRole ?? '{ any: 1 }';
  const who = leaderRole === null ? 'a node' : `the ${leaderRole}`;
  const all = countedRole === undefined ? 'all' : 'all-servers';
  const [first] = Object.keys(receives);
  const [message, match] = Object.hasOwn(KEY_MESSAGES, name) ? KEY_MESSAGES[name]! : [first, first];
  const triggered: readonly Recipe[] = [
    [`Crash after one ${message} has left`, `{ when: { sent: ${match} }, crash: sender, for: 3s }`],
    [`Lose the second ${message}`, `{ when: { send: ${match}, nth: 2 }, message: drop }`],
  ];
  return [
    [`Crash ${who} for good`, `{ ${faultTiming(protocol, '2..3s')}, crash: ${target}, for: forever }`],
    ['Crash two nodes, then restart them', `{ ${start}, crash: { any: 2 }, for: 3s }`],
    ['Restart each node in turn', `{ ${start}, deploy: all, graceful: true, every: 1s, down: 200ms }`],
    ['Freeze a process, as in a GC pause', `{ ${start}, pause: ${target}, for: 3s }`],
    [
      'Repeat a fault at an exact interval',
      `{ at: ${decidesOnce(protocol) ? '0s' : '2s'}, repeatEvery: 2s, pause: ${target}, for: 500ms }`,
    ],
    ['Wipe a disk (needs expect.always)', `{ ${start}, restore: any, empty: true, for: 1s }`],
    ['Slow down a disk', `{ ${start}, disk: ${target}, slow: 50ms, for: 3s }`],
    ['Split the network', `{ ${start}, partition: [[${target}, any], [${all}]], for: 3s }`],
    ['Cut off a region (needs regions)', `{ ${start}, isolate: { regionOf: ${target} }, for: 3s }`],
    ['Cut links in one direction', `{ ${start}, block: { from: all, to: ${target} }, for: 3s }`],
    ['Make links slow and lossy', `{ ${start}, link: { from: ${target}, to: all }, delay: 200ms, loss: 5%, for: 3s }`],
    ['Make a clock jump', `{ ${start}, clock: ${target}, jump: -500ms }`],
    ...(message === undefined ? [] : triggered),
  ];
}

/** Returns top-level fields that use the protocol's own options. */
export function settingRecipes(
  protocol: ProtocolDefinition,
  use: string,
  servers: readonly string[],
): readonly Recipe[] {
  const { options, workloads, isDetector } = protocol;
  const [option] = Object.entries(options).find(([, { kind }]) => kind === 'duration') ?? [];
  const half = Math.floor(servers.length / 2);
  const ofOptions: readonly Recipe[] = [
    ['Set an option', `protocol: { use: ${use}, ${option}: 100ms }`],
    ['Compare settings', `matrix: { nodes: [3, 5], protocol.${option}: [50ms, 100ms] }`],
  ];
  const ofClients: readonly Recipe[] = [
    ['Limit the downtime', 'expect: { metrics: { recovery-time.p99: { atMost: 1s } } }'],
    ['Report a metric without a limit', 'expect: { metrics: { operation-latency.p99: {} } }'],
  ];
  const ofDetectors: readonly Recipe[] = [
    [
      'Limit one metric, and report another',
      'expect: { metrics: { detection-time.max: { atMost: 1s }, mistake-rate: {} } }',
    ],
  ];
  return [
    ...(option === undefined ? [] : ofOptions),
    ['Compare with and without a fault', 'variants: { faulty: {}, healthy: { faults.0: none } }'],
    ['Inject random faults', 'nemesis: hostile'],
    [
      'Define regions',
      `regions: { east: [${servers.slice(0, half).join(', ')}], west: [${servers.slice(half).join(', ')}] }`,
    ],
    ['Set the latency between regions', 'network: { latency: 1ms, between: 40ms }'],
    ...(isDetector ? ofDetectors : workloads.length > 0 ? ofClients : []),
    ...searchRecipes(protocol),
  ];
}

/** Without a bound, a search accepts a system that barely works. */
function searchRecipes(protocol: ProtocolDefinition): readonly Recipe[] {
  const bound = boundOf(protocol);
  if (bound === null) return [];
  return [
    ['Find a limit: set a bound', `expect: { metrics: { ${bound} } }`],
    ['Then search for the limit', 'find: { largest: network.latency, in: 1..500ms }'],
  ];
}

function boundOf(protocol: ProtocolDefinition): string | null {
  if (protocol.isDetector) return 'mistake-rate: { atMost: 0 }';
  if (protocol.workloads.length > 0) return 'available-time: { atLeast: 99% }';
  return decidesOnce(protocol) ? 'quorum-to-decision-time: { atMost: 1s }' : null;
}
