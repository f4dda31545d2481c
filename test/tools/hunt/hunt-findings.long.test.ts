import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { distinctFindings } from '../../../src/tools/hunt/node/distinct-findings.ts';
import { library, written } from '../../api/built.ts';
import { sharedWorker } from '../../api/shared-worker.ts';

const pool = sharedWorker();

/** Writes a protocol whose one node violates the property `a` or `b` whenever `onStart` calls `this.violate`. */
function protocolWith(onStart: string): string {
  return written({
    'faulty.js': `
      import { defineProtocol, Node } from 'splitbrain';
      const property = (name) => ({
        name,
        about: 'Holds unless a node says otherwise.',
        source: 'This test.',
        create: ({ violate }) => ({
          onFaultyViolation(node, { property }) { if (property === name) violate([node], 'It is violated.'); },
        }),
      });
      export default defineProtocol({
        name: 'faulty',
        about: 'Violates properties when it starts.',
        nodes: 1,
        node: class extends Node {
          starts = this.disk.cell('starts', 0);
          violate(property) { this.observe({ kind: 'faulty:violation', property }); }
          onStart() {
            this.starts.value += 1;
            ${onStart}
          }
          onLateTimeout() { this.violate('b'); }
        },
        receives: {},
        timers: { Late: true },
        disk: ['starts'],
        properties: [property('a'), property('b')],
      });`,
  });
}

function huntOf(file: string, more: { readonly bail?: boolean } = {}) {
  return library.hunt(file, { seeds: 24, corpus: join(dirname(file), 'corpus'), resume: false, pool, ...more });
}

describe('one bug that violates two properties in either order', () => {
  const BOTH = "for (const name of this.random() < 0.5 ? 'ab' : 'ba') this.violate(name);";

  it('gives one file, which checks both, and which the next hunt knows', async () => {
    const file = protocolWith(BOTH);
    const { failures, findings, text } = await huntOf(file);
    expect(Object.keys(failures).sort()).toEqual(['a', 'b']);
    expect(findings).toHaveLength(1);
    const { property, alsoViolates = [], file: saved } = findings[0]!;
    expect([property, ...alsoViolates].sort()).toEqual(['a', 'b']);
    expect(text).toContain(`also violates ${alsoViolates[0]}`);
    expect(readFileSync(saved!, 'utf8')).toMatch(/always:\s+- [ab]\s+- [ab]\n/);
    expect((await huntOf(file)).findings).toMatchObject([{ file: saved, isKnown: true }]);
    expect(readdirSync(dirname(saved!)).filter((name) => name.endsWith('.yaml'))).toHaveLength(1);
  });

  it('is not known from a file that checks only one of them', async () => {
    const file = protocolWith(BOTH);
    await huntOf(file, { bail: true });
    expect((await huntOf(file)).findings).toMatchObject([{ isKnown: false, alsoViolates: [expect.any(String)] }]);
  });
});

describe('two bugs', () => {
  it.each([
    ['in different seeds', "if (this.starts.value === 1) this.violate(this.random() < 0.5 ? 'a' : 'b');"],
    [
      'of which one needs no fault, and follows the other in its scenario',
      `if (this.starts.value > 1 && this.random() < 0.3) this.violate('a'), this.violate('b');
       else this.setTimer('Late', 1_500_000);`,
    ],
  ])('%s give two findings', async (_, onStart) => {
    const { findings } = await huntOf(protocolWith(onStart));
    expect(findings.map(({ property, alsoViolates }) => [property, alsoViolates])).toEqual([
      ['a', undefined],
      ['b', undefined],
    ]);
  });
});

it('a merge of shards keeps a larger finding that alone stands for another property', () => {
  const small = { property: 'a', seed: 1, isShrunk: true, text: 'faults: []' };
  const large = { ...small, seed: 2, text: 'faults: [{ at: 1s, crash: n1 }]' };
  const covering = { ...large, alsoViolates: ['b'] };
  expect(distinctFindings([large, small])).toEqual([small]);
  expect(distinctFindings([covering, small])).toEqual([small, covering]);
});

it('a hunt that reaches the compound faults gives the same findings with one worker and with two', async () => {
  const options = { bug: 'peer-abort-not-recorded', seeds: 300, maxFailures: 2 };
  const file = join(import.meta.dirname, '../../../bench/blind/presumed-abort.js');
  const one = await library.hunt(file, { ...options, pool });
  expect(one.findings[0]!.seed).toBeGreaterThan(40);
  expect(await library.hunt(file, { ...options, jobs: 2 })).toEqual(one);
});
