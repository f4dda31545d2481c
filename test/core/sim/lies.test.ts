import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Signatures, type Signed } from '../../../src/core/sim/signatures.ts';
import { id, ping, Stage } from './harness.ts';

describe('a signature', () => {
  const signatures = new Signatures('1');
  const node = fc.integer({ min: 0, max: 5 }).map((number) => number as NodeId);

  it('identifies the signer, even on a copy', async () => {
    await fc.assert(
      fc.property(node, fc.jsonValue(), (by, content) => {
        const copy = JSON.parse(JSON.stringify(signatures.sign(by, content))) as Signed<unknown>;
        expect(signatures.signerOf(copy)).toBe(by);
      }),
      { numRuns: 200, seed: 42 },
    );
  });

  it('is invalid if the content or the signer is changed', async () => {
    await fc.assert(
      fc.property(node, node, fc.jsonValue(), fc.jsonValue(), (by, other, content, changed) => {
        const signed = signatures.sign(by, content);
        if (other !== by) expect(signatures.signerOf({ ...signed, by: other })).toBeNull();
        if (JSON.stringify(changed) !== JSON.stringify(content))
          expect(signatures.signerOf({ ...signed, content: changed })).toBeNull();
      }),
      { numRuns: 200, seed: 42 },
    );
  });
});

describe('a Byzantine node', () => {
  const talkative = () =>
    new Stage({
      servers: 3,
      strict: true,
      lies: { add: (message, to) => (to === 1 ? { ...message, n: 100 } : message) },
      script: (server) => ({
        start: (host) => host.setTimer('A', 1000),
        timeout: (host) => {
          if (server === 0) for (const peer of [1, 2]) host.send(id(peer), ping(host.now() / 1000));
          host.setTimer('A', 1000);
        },
      }),
    });

  it('sends different messages to some peers during the fault, and is untrusted afterward', () => {
    const stage = talkative();
    const { simulation } = stage;
    stage.at(1500, () => simulation.lies.begin(id(0), ['add'])).at(2500, () => simulation.lies.end(id(0), ['add']));
    expect(simulation.hasLied(id(0))).toBe(false);
    const heard = stage.run(4500).lines(' gets ');
    expect(heard.filter((line) => line.includes('n2 gets')).map((line) => line.split(' ')[3])).toEqual([
      '1',
      '100',
      '3',
    ]);
    expect(heard.filter((line) => line.includes('n3 gets')).map((line) => line.split(' ')[3])).toEqual(['1', '2', '3']);
    expect([0, 1].map((node) => simulation.hasLied(id(node)))).toEqual([true, false]);
    expect(simulation.isLying(id(0))).toBe(false);
  });

  it('sends nothing while silent, but stays trusted', () => {
    const stage = talkative();
    stage.at(1500, () => stage.simulation.lies.begin(id(0), ['silent']));
    expect(stage.run(4500).lines(' sends ')).toHaveLength(2);
    expect(stage.simulation.hasLied(id(0))).toBe(false);
    expect(stage.simulation.isLying(id(0))).toBe(true);
  });

  it('keeps its start time when several faults overlap', () => {
    const stage = talkative();
    const { simulation } = stage;
    const seen: (number | null)[] = [];
    const look = () => seen.push(simulation.lyingSince(id(0)));
    stage
      .at(1000, () => simulation.lies.begin(id(0), ['add']))
      .at(1500, () => simulation.lies.begin(id(0), ['silent']));
    stage.at(2000, () => simulation.lies.end(id(0), ['add'])).at(2100, look);
    stage.at(2500, () => simulation.lies.end(id(0), ['silent'])).at(2600, look);
    stage.at(2700, () => simulation.lies.begin(id(0), ['add'])).at(2800, look);
    stage.run(4500);
    expect(seen).toEqual([1000, null, 2700]);
  });
});
