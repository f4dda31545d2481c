// Each constant of the caveats has one case that just lacks the caveat, and one that just has it.
import { expect, it } from 'vitest';
import type { Caveat, CaveatKind } from '../../../src/core/metrics/caveats/caveat.ts';
import { caveatsOf } from '../../../src/core/metrics/caveats/caveats.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from '../runner/scenario-of.ts';
import { runOfHistory } from './histories.ts';

/** Writes at intervals of 200 ms: `.` takes the usual time, `L` is late, and `F` fails. The fault ends at 5000. */
function writes(pattern: string, from = 1200): string {
  const operations = [...pattern].map((letter, index) => {
    const invoked = from + 200 * index;
    return `${invoked}-${invoked + (letter === 'L' ? 100 : 10)}${letter === 'F' ? ' fail' : ''}`;
  });
  return operations.join(', ');
}

/** With the four usual writes after the start-up, these are a third of the writes outside the fault. */
const OFTEN_LATE = writes('LL', 7000);
const OFTEN_FAILING = writes('FF', 7000);
const RECOVERY_BOUND = 100;

it.each<[kind: CaveatKind, constant: string, below: string, above: string]>([
  ['slow-service', 'FEWEST_LATE', writes('LL'), writes('LLL')],
  ['slow-service', 'LEAST_LATE_FRACTION', writes('LLL'.padEnd(16, '.')), writes('LLL'.padEnd(15, '.'))],
  ['slow-service', 'ABOVE_USUAL_FACTOR', `${writes('LLL..')}, ${OFTEN_LATE}`, `${writes('LLL.')}, ${OFTEN_LATE}`],
  ['slow-service', 'FEWEST_WAITS', '1100-1400, 1100-1400 c2, 1350-1650 c3', '1100-1400, 1100-1400 c2, 1400-1700 c3'],
  ['still-failing', 'FEWEST_OPERATIONS', writes('F'.repeat(9)), writes('F'.repeat(10))],
  ['still-failing', 'TOLERATED_FRACTION', writes('.....FFFFF'), writes('....FFFFFF')],
  [
    'still-failing',
    'ABOVE_USUAL_FACTOR',
    `${writes('....FFFFFF')}, ${OFTEN_FAILING}`,
    `${writes('...FFFFFFF')}, ${OFTEN_FAILING}`,
  ],
  ['rare-requests', 'NOTABLE_GAP', '995-1300, 1500-1510', '995-1300, 1600-1610'],
  [
    'rare-requests',
    'MOSTLY_UNOBSERVED',
    `1010-1020, ${writes('.'.repeat(7), 2100)}`,
    `1010-1020, ${writes('.'.repeat(6), 2100)}`,
  ],
])('a run has the caveat %s only from %s', (kind, _constant, below, above) => {
  const hasCaveat = (operations: string) => {
    const run = runOfHistory({ operations, faults: [{ degrades: true }] });
    return caveatsOf(run, [RECOVERY_BOUND]).some((caveat) => caveat.kind === kind);
  };
  expect([below, above].map(hasCaveat)).toEqual([false, true]);
});

const SEEDS = 20;
const scenario = scenariosOf(`scenario: a
protocol: raft
clients: { count: 1, rate: 5/s }
run: { for: 1s, settle: 1s }
faults: [{ at: 500ms, crash: n1 }]
expect: { eventually: [], outageThreshold: 1s }`)[0]!;
const { result } = runSeed(scenario, 1);

type Caveats = readonly [seeds: number, lengthMs: number];

it.each<[kind: CaveatKind, constant: string, recoveryMs: number, below: Caveats, above: Caveats]>([
  ['rare-requests', 'FREQUENT', 300, [6, 900], [7, 900]],
  ['background', 'SIMILAR', 4000, [1, 1900], [1, 2000]],
  ['background', 'RECURRENT', 300, [1, 300], [2, 300]],
  ['several-outages', 'MUCH_LONGER', 4000, [1, 6000], [1, 6100]],
])('a sweep reports the caveat %s only from %s', (kind, _constant, recoveryMs, below, above) => {
  const isReported = ([seeds, lengthMs]: Caveats) => {
    const caveat: Caveat = {
      kind,
      fault: 0,
      fromUs: 0,
      lengthUs: lengthMs * 1000,
      partUs: 0,
      count: 2,
      isEvident: kind === 'rare-requests',
    };
    const metrics = { 'recovery-time': [{ value: recoveryMs * 1000, fault: 0 }] };
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (let seed = 1; seed <= SEEDS; seed += 1)
      sweep.add({ ...result, seed, metrics, caveats: seed <= seeds ? [caveat] : [] });
    return sweep.finish().diagnostics.some(({ topic }) => topic?.endsWith(`has the caveats ${kind}`) ?? false);
  };
  expect([below, above].map(isReported)).toEqual([false, true]);
});
