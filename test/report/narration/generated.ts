import { randomStream } from '../../../src/core/sim/random/random.ts';

const SYSTEMS = [
  { protocol: 'raft', nodes: 3, leader: 'leader' },
  { protocol: 'multi-paxos', nodes: 3, leader: 'leader' },
  { protocol: 'two-phase-commit', nodes: 3, leader: 'coordinator' },
  { protocol: 'primary-backup', nodes: 3, leader: 'primary' },
  { protocol: '{ use: primary-backup, mode: asynchronous }', nodes: 2, leader: 'primary' },
  { protocol: '{ use: paxos, start: 300..900ms, proposers: 3 }', nodes: 5, leader: null },
  { protocol: 'heartbeat', nodes: 3, leader: null },
];

const FAULTS = [
  'crash: TARGET',
  'kill: TARGET',
  'pause: TARGET',
  'isolate: TARGET',
  'restore: TARGET',
  'crash: majority',
  'partition: halves',
  'block: { from: TARGET, to: all }',
  'link: { from: all, to: TARGET }, delay: 200..600ms',
  'link: { from: TARGET, to: all }, loss: 60%',
];

/** Returns a short scenario for one of the main protocols, with one or two random faults. */
export function generatedScenario(index: number): string {
  const random = randomStream('reports', String(index));
  const pick = <T>(choices: readonly T[]): T => choices[Math.floor(random() * choices.length)]!;
  const { protocol, nodes, leader } = SYSTEMS[index % SYSTEMS.length]!;
  const faults = Array.from({ length: pick([1, 1, 2]) }, () => {
    const fault = pick(leader === null ? FAULTS : [...FAULTS, 'isolate: c1']).replace(
      'TARGET',
      pick([leader ?? 'any', 'any']),
    );
    return `{ at: 400..900ms, ${fault}, for: ${pick(['200ms', '1500ms', '1500ms', 'forever'])} }`;
  });
  const clients = `{ count: ${pick([1, 2, 3])}, rate: 8/s${pick(['', ', until: settle'])} }`;
  return [
    `scenario: generated-${index}`,
    `protocol: ${protocol}`,
    `nodes: ${nodes}`,
    `clients: ${leader === null ? 0 : clients}`,
    'run: { for: 3s, settle: 2s, seed: 1 }',
    `faults: [${faults.join(', ')}]`,
    'expect: { always: all }',
  ].join('\n');
}
