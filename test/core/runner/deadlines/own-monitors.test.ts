import { describe, expect, it } from 'vitest';
import type { LivenessMonitor, Window, WindowOutcome } from '../../../../src/core/checkers/liveness/monitor.ts';
import type { ProtocolDefinition } from '../../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { World } from '../../../../src/core/sim/world.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { scenarioOf } from '../scenario-of.ts';
import { eventually, faults } from './checked.ts';

const MET: WindowOutcome = { kind: 'met', tookUs: 1 };
const LATE: WindowOutcome = { kind: 'late', nodes: [], message: 'it did not hold.' };

function runWith(create: (setting: { world: World }) => LivenessMonitor, after: string, ...entries: readonly string[]) {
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

describe('a heal that ends two faults', () => {
  const FAULTS = ['{ at: 1s, crash: n1 }', '{ at: 1200ms, crash: n2 }', '{ at: 2s, heal: all }'];

  it.each([
    [MET, []],
    [LATE, ['mine']],
  ])("opens one window for a user's monitor, which decides the result: $kind", (outcome, violated) => {
    const { violations } = runWith(withOneWindow(outcome), 'crash.end', ...FAULTS);
    expect(violations.map(({ property }) => property)).toEqual(violated);
  });

  it('gets a note, which a heal of one fault does not', () => {
    const notesAfter = (entries: readonly string[]) => runWith(withOneWindow(MET), 'crash.end', ...entries).facts;
    expect(notesAfter(FAULTS)).toMatchObject([{ kind: 'not-covered', property: 'mine' }]);
    expect(notesAfter(FAULTS.slice(1))).toBeUndefined();
  });

  it('begins that window when both have ended, and ends it', () => {
    const calls: string[] = [];
    const create = ({ world }: { world: World }): LivenessMonitor => ({
      begin: () => void calls.push(`begin with ${world.servers.filter((node) => world.isDown(node)).length} down`),
      end() {
        calls.push('end');
        return MET;
      },
    });
    runWith(create, 'crash.end', ...FAULTS);
    expect(calls).toEqual(['begin with 0 down', 'end']);
  });
});

describe.each([
  ['heal', ['{ at: 1s, crash: n2 }', '{ at: 1s, crash: n3 }', '{ at: 2s, heal: all }']],
  ['for', ['{ at: 1s, crash: n2, for: 1s }', '{ at: 1s, crash: n3, for: 1s }']],
])("if faults end by '%s', an earlier window of a user's monitor stays binding", (_, entries) => {
  it.each([
    ['pass', MET],
    ['fail', LATE],
  ])('%s', (verdict, first) => {
    const monitor: LivenessMonitor = { begin() {}, end: ({ id }) => (id === 0 ? first : MET) };
    const result = runWith(() => monitor, 'crash.end', '{ at: 1s, crash: n1, for: 500ms }', ...entries);
    expect(result.verdict).toBe(verdict);
    expect(result.interrupted).toBeUndefined();
  });
});

describe.each([
  ['pass', MET],
  ['fail', LATE],
])('the verdict is %s', (verdict, outcome) => {
  const CRASH = '{ at: 1s, crash: n1, for: 100ms }';

  it('if a monitor changes its window', () => {
    const change = (window: Window) => Object.assign(window, { id: 'mine', fromUs: -1, toUs: -1 }) && outcome;
    expect(runWith(() => ({ begin: change, end: change }), 'crash', CRASH).verdict).toBe(verdict);
  });

  it('if a monitor extends its window', () => {
    const create = ({ world }: { world: World }): LivenessMonitor => ({
      begin: (window) => void Object.assign(window, { toUs: 2_500_000 }),
      end: () => (world.now() > 2_400_000 ? outcome : { kind: 'idle' }),
    });
    expect(runWith(create, 'crash', CRASH).eventually).toEqual([[verdict === 'pass' ? 1 : null]]);
  });

  it('if a monitor counts its postponements in its window', () => {
    const end = (window: Window & { tries?: number }): WindowOutcome => {
      window.tries = (window.tries ?? 0) + 1;
      return window.tries === 3 ? outcome : { kind: 'pending', untilUs: window.toUs + 100_000 };
    };
    expect(runWith(() => ({ begin() {}, end }), 'crash', CRASH).eventually).toEqual([[verdict === 'pass' ? 1 : null]]);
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
