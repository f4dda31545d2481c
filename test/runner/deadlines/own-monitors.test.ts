import { describe, expect, it } from 'vitest';
import type { LivenessMonitor, Window, WindowOutcome } from '../../../src/checkers/liveness/monitor.js';
import { raft } from '../../../src/protocols/consensus/raft/index.js';
import type { ProtocolDefinition } from '../../../src/protocols/kit/definition.js';
import { runSeed } from '../../../src/runner/run.js';
import { scenarioOf } from '../scenario-of.js';
import { eventually, faults } from './checked.js';

const MET: WindowOutcome = { kind: 'met', tookUs: 1 };
const LATE: WindowOutcome = { kind: 'late', nodes: [], message: 'it did not hold.' };

function runWith(create: () => LivenessMonitor, after: string, ...entries: readonly string[]) {
  const mine = { name: 'mine', about: 'A test.', source: 'test', create };
  const protocol = { ...raft, name: 'own', monitors: { mine } } as ProtocolDefinition;
  const lines = [
    'clients: { count: 1, rate: 5/s }',
    'run: { for: 3s, settle: 1s }',
    faults(...entries),
    eventually(`{ mine: true, within: 1s, after: ${after} }`),
  ];
  return runSeed(scenarioOf(lines.join('\n'), protocol), 1).result;
}

const withOneWindow = (outcome: WindowOutcome) => (): LivenessMonitor => {
  let isOpen = false;
  return {
    begin() {
      isOpen = true;
    },
    end() {
      if (!isOpen) throw new Error('no window is open');
      isOpen = false;
      return outcome;
    },
  };
};

describe.each([
  ['ends two faults', 'crash.end', ['{ at: 1s, crash: n1 }', '{ at: 1200ms, crash: n2 }'], 0],
  ['comes within a window', 'crash.end', ['{ at: 1s, crash: n1 }', '{ at: 1200ms, crash: n2, for: 500ms }'], 1],
  ['follows another', 'heal.end', ['{ at: 1s, crash: n1 }', '{ at: 1500ms, heal: all }'], 1],
  ['opens no window', 'crash', ['{ at: 1500ms, crash: n1 }'], 0],
])('a heal that %s', (_, after, entries, waived) => {
  const run = (outcome: WindowOutcome) => runWith(withOneWindow(outcome), after, ...entries, '{ at: 2s, heal: all }');

  it("leaves a user's monitor one window, and counts an earlier one as waived", () => {
    const { verdict, eventually, interrupted } = run(MET);
    expect({ verdict, eventually }).toEqual({ verdict: 'pass', eventually: [[1]] });
    expect(interrupted?.[0]?.waived ?? 0).toBe(waived);
  });

  it('does not excuse a miss in that window', () => {
    expect(run(LATE).violations.map(({ property }) => property)).toEqual(['mine']);
  });
});

describe.each([
  ['pass', MET],
  ['fail', LATE],
])('the verdict is %s', (verdict, outcome) => {
  const CRASH = '{ at: 1s, crash: n1, for: 100ms }';

  it('if a monitor changes its window', () => {
    const change = (window: Window) => Object.assign(window, { id: 'mine', fromUs: -1, toUs: 1e12 }) && outcome;
    expect(runWith(() => ({ begin: change, end: change }), 'crash', CRASH).verdict).toBe(verdict);
  });

  it('if a monitor uses its window as a key', () => {
    const outcomes = new Map<Window, WindowOutcome>();
    const monitor: LivenessMonitor = {
      begin: (window) => void outcomes.set(window, outcome),
      end: (window) => outcomes.get(window)!,
    };
    const { violations } = runWith(() => monitor, 'crash', CRASH);
    expect(violations.map(({ property }) => property)).toEqual(verdict === 'pass' ? [] : ['mine']);
  });
});
