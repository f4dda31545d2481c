import { readdirSync, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sized } from '../size.ts';
import { fixed, load } from './fixes/fixed.ts';
import { SLIPS, spoiled } from './fixes/slips.ts';

/** These have what the bundled scenarios lack: block style, anchors, comments within entries, and unusual units. */
const SCENARIOS = [
  String.raw`scenario: a
about: 'Raft: see C:\notes' # from the lecture
protocol: raft
network:
  latency: &usual 5ms # measured
disk:
  sync: *usual
run:
  seeds: 3
faults:
  - at: 2s # after the election
    # Only one node.
    crash: leader
    for: 1s
`,
  `scenario: b
protocol: { use: raft, electionTimeout: 500ms..2s }
nodes: 3
regions: { us-east: [n1, n2], us-west: [n3] }
network: { latency: 2..10ms, bandwidth: 125KB/s, loss: 0.5%, duplicate: 2.5% }
clocks: { offset: 5ms, drift: 200ppm }
clients: { rate: 30/m }
run: { for: 2m, seeds: 1..5 }
faults: [{ at: 1s, isolate: us-west, for: 1s }, { at: 4s, crash: n1 }]
nemesis: [{ pause: any, times: 2 }]
`,
  `scenario: c
protocol: raft
clients: { rate: 1000/s }
faults:
  - { when: { observe: leader }, crash: leader, for: 1s }
`,
];

/** The fields of a loaded scenario that say how it was written. */
const LAYOUT = new Set(['overrides', 'text', 'position', 'line', 'column', 'warnings']);

function meaningOf(text: string): unknown {
  const scenarios = load(text).scenarios.map((scenario) => ({ ...scenario, protocol: scenario.protocol.name }));
  const loaded = JSON.parse(JSON.stringify(scenarios, (key, value) => (LAYOUT.has(key) ? undefined : value)));
  return { loaded, commentsAndAnchors: text.match(/#.*|[&*]\w+/g)?.sort() };
}

function outcomeOf(original: string, broken: string): 'unchanged' | 'restored' | 'changed' {
  const repaired = fixed(broken);
  if (repaired === broken) return 'unchanged';
  return repaired === original || isDeepStrictEqual(meaningOf(repaired), meaningOf(original)) ? 'restored' : 'changed';
}

describe('after one slip and --fix, a scenario loads as the original does, or is unchanged', () => {
  it.each(Object.entries(SLIPS))('for a slip in its %s', (_, slips) => {
    expect(SCENARIOS.flatMap((text) => load(text).problems)).toEqual([]);
    const cases = SCENARIOS.flatMap((text) => spoiled(text, slips).map((broken) => ({ text, broken })));
    const changed = cases.filter(({ text, broken }) => outcomeOf(text, broken) === 'changed');
    expect(cases).not.toEqual([]);
    expect(changed.map(({ broken }) => [broken, fixed(broken)])).toEqual([]);
  });

  it('for a bundled scenario, which is often restored', async () => {
    const files = readdirSync('scenarios', { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.yaml'),
    );
    const draws = await fc.sample(fc.tuple(fc.constantFrom(...files.sort()), fc.nat()), {
      numRuns: sized(80, 3000),
      seed: 7,
    });
    let restored = 0;
    for (const [file, pick] of draws) {
      const text = readFileSync(`scenarios/${file}`, 'utf8');
      // Some scenarios need other files.
      if (load(text).problems.length > 0) continue;
      const choices = spoiled(text, Object.values(SLIPS).flat());
      const broken = choices[pick % choices.length]!;
      const outcome = outcomeOf(text, broken);
      expect(outcome, broken).not.toBe('changed');
      if (outcome === 'restored') restored += 1;
    }
    expect(restored).toBeGreaterThan(draws.length / 2);
  });
});

it.each([
  ['expect: { $: [log-truncated] }', 'never', 'ever', 'nevr'],
  ['faults: [{ at: 1s, crash: $ }]', 'any', 'many', 'anny'],
  ['network: { $: 20ms }', 'latency', 'latencyMs', 'atency'],
  ['options: { n1: { $: 1 } }', 'minInSync', 'maxInSync', 'minInSnyc'],
])('in %s, %s is not what %s means, but is what %s means', (line, name, other, typo) => {
  const textWith = (word: string) => `scenario: a\nprotocol: primary-backup\n${line.replace('$', word)}\n`;
  expect([other, typo].map(textWith).map((text) => fixed(text))).toEqual([other, name].map(textWith));
});
