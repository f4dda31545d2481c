import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pack, unpack } from '../../web/playground/packed.ts';
import { aboutField, choicesAt, placeIn, type Schema } from '../../web/playground/schema.ts';
import { sized } from '../size.ts';

const schema = JSON.parse(readFileSync(new URL('../../schema/scenario.json', import.meta.url), 'utf8')) as Schema;

/** Returns the completions at the position of `|`. */
function offered(text: string, protocol: string | null = 'raft'): readonly string[] {
  const cursor = text.indexOf('|');
  return choicesAt(schema, placeIn(text.replace('|', ''), cursor), protocol).map(({ label }) => label);
}

describe('completion in the editor', () => {
  it.each([
    ['fields of a scenario', '|', ['scenario', 'protocol', 'faults'], ['crash', 'raft']],
    ['protocols', 'protocol: |', ['raft', 'paxos'], ['use']],
    ['options of the protocol', 'protocol: { use: raft, |', ['preVote', 'heartbeat'], ['backoff', 'nodes']],
    ['the same in a block', 'protocol:\n  use: raft\n  |', ['preVote', 'heartbeat'], ['backoff', 'nodes']],
    ['its planted bugs', 'bug: |', ['vote-not-persisted'], ['promise-forgotten']],
    ['fields of a map', 'nodes: 3\nclients: { count: 2, wor|', ['workload', 'retry'], ['nodes']],
    ['workloads', 'clients:\n  workload: |', ['register', 'bank'], ['count']],
    ['faults', 'faults:\n  - { at: 1s, |', ['crash', 'partition', 'for'], ['nodes']],
    ['faults of an entry over several lines', 'faults:\n  - at: 1s\n    |', ['crash', 'partition', 'for'], ['nodes']],
    ['values of a list', 'expect:\n  always: [|', ['linearizable', 'election-safety'], ['always']],
    ['after a map that is closed', 'run: { for: 1s }\nclients: { ke|', ['keys'], ['for']],
  ])('offers %s', (_, text, there, elsewhere) => {
    const labels = offered(text);
    expect(labels).toEqual(expect.arrayContaining(there));
    expect(labels.filter((label) => elsewhere.includes(label))).toEqual([]);
  });

  it('explains a field', () => {
    const text = 'protocol: { use: raft, preVote: false }';
    expect(aboutField(schema, text, text.indexOf('preVote'), 'raft')).toContain('Default: true');
  });

  it('locates the cursor in any text', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.nat(), (text, cursor) => {
        choicesAt(schema, placeIn(text, cursor % (text.length + 1)), null);
      }),
      { seed: 1, numRuns: sized(20, 50) },
    );
  });
});

describe('a scenario in a link', () => {
  it('round-trips through URL-safe characters', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 500 }), async (text) => {
        const packed = await pack(text);
        expect(packed).toMatch(/^[\w-]*$/);
        expect(await unpack(packed)).toBe(text);
      }),
      { seed: 1, numRuns: 20 },
    );
  });

  it('is rejected if it is too long or invalid', async () => {
    await expect(unpack(await pack('a'.repeat(1_000_001)))).rejects.toThrow('too long');
    await expect(unpack('nothing')).rejects.toThrow();
  });
});
