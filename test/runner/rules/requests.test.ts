// Each request is run twice: once as written, and once with its effect removed. Only the first run may pass.
import { describe, expect, it } from 'vitest';
import { expectedEffects } from '../../../src/faults/effects.js';
import { faults } from '../../../src/faults/registry.js';
import { raft } from '../../../src/protocols/consensus/raft/index.js';
import type { ProtocolDefinition } from '../../../src/protocols/kit/definition.js';
import { runSeed } from '../../../src/runner/run.js';
import { Sweep } from '../../../src/runner/sweep/sweep.js';
import { defaultRegistry, loadScenarios } from '../../../src/scenario/index.js';

const base = {
  scenario: 'a',
  protocol: 'raft',
  nodes: '3',
  clients: '{ count: 1, rate: 10/s }',
  run: '{ for: 2s, settle: 1s, seeds: 1..2 }',
};

function outcomeOf(changes: Readonly<Record<string, string>>, protocol: ProtocolDefinition = raft) {
  const text = Object.entries({ ...base, ...changes })
    .map(([key, value]) => `${key}: ${value}`)
    .join('\n');
  const registry = { ...defaultRegistry(), protocols: [protocol] };
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry });
  expect(problems).toEqual([]);
  const sweep = new Sweep(scenarios[0]!, { seedsArePartial: false });
  for (const seed of [1, 2]) sweep.add(runSeed(scenarios[0]!, seed).result);
  const { verdict, diagnostics } = sweep.finish();
  return { verdict, codes: diagnostics.filter(({ severity }) => severity === 'inconclusive').map(({ code }) => code) };
}

const PASS = { verdict: 'pass', codes: [] };
const inconclusive = (code: string) => ({ verdict: 'inconclusive', codes: expect.arrayContaining([code]) });
const LINKS = '{ from: [n1, n2, n3], to: [n1, n2, n3] }';

/** A fault, and the faults or settings that take away its effect. */
const requests: Readonly<Record<string, readonly [fault: string, without: { faults?: string; disk?: string }]>> = {
  block: [`block: ${LINKS}`, { faults: '{ at: 500ms, crash: all, for: 1s }' }],
  isolate: ['isolate: n1', { faults: '{ at: 500ms, crash: all, for: 1s }' }],
  partition: ['partition: [[n1], [n2, n3]]', { faults: '{ at: 500ms, crash: all, for: 1s }' }],
  link: [`link: ${LINKS}, delay: 5ms`, { faults: '{ at: 500ms, crash: all, for: 1s }' }],
  pause: ['pause: n1', { faults: '{ at: 500ms, crash: n1, for: 1s }' }],
  slow: ['slow: all, by: 5x', { disk: '{ sync: 0 }' }],
  disk: ['disk: all, slow: 10x', { disk: '{ sync: 0 }' }],
};

describe('a fault', () => {
  it('has a case here if it cuts links', () => {
    const cutting = faults.filter(({ verb }) => expectedEffects({ verb, modifiers: {} })?.anyOf.join() === 'dropped');
    expect(Object.keys(requests)).toEqual(expect.arrayContaining(cutting.map(({ verb }) => verb)));
  });

  describe.each(Object.entries(requests))('%s', (_, [fault, without]) => {
    const entry = `{ at: 1s, ${fault}, for: 300ms }`;

    it('passes if it has an effect', () => {
      expect(outcomeOf({ faults: `[${entry}]` })).toEqual(PASS);
    });

    it('is inconclusive if it has none', () => {
      const entries = [without.faults ?? [], entry].flat().join(', ');
      expect(outcomeOf({ ...without, faults: `[${entries}]` })).toEqual(inconclusive('no-effect'));
    });

    it('is inconclusive if its trigger never matches', () => {
      const never = `[{ when: { send: RequestVote, nth: 9999 }, ${fault}, for: 300ms }]`;
      expect(outcomeOf({ faults: never })).toEqual(inconclusive('never-fired'));
    });
  });
});

describe.each(['default', 'hostile'])('the nemesis %s', (nemesis) => {
  it('is inconclusive if the protocol tolerates none of its faults', () => {
    const fragile = { ...raft, survives: [], nemesisFaults: [] };
    expect(outcomeOf({ nemesis, expect: '{ always: [election-safety] }' }, fragile)).toEqual(
      inconclusive('never-fired'),
    );
  });
});
