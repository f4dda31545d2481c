import { expect, it } from 'vitest';
import { Beating, beatingWith } from '../runner/faulty-protocol.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';

/** Writes to disk both before and after sending. */
class Writing extends Beating {
  override onBeatTimeout(): void {
    this.disk.log<string>('log').append(`before ${this.beats}`);
    this.sendUnforced(this.peers[0]!, { type: 'Beat', n: this.beats });
    this.disk.log<string>('log').append(`after ${this.beats}`);
    this.beats += 1;
    this.setTimer('Beat', 100_000);
  }
}

it('a torn crash in the middle of a handler keeps no write made after the crash point', () => {
  const blow = 'faults: [{ when: { send: Beat, from: n1, nth: 4 }, crash: sender, for: 1s, torn: true }]';
  const scenario = scenarioOf(`run: { for: 1s, settle: 1s }\n${blow}\nexpect: { always: all }\n`, beatingWith(Writing));
  const lost = new Set<unknown>();
  for (let seed = 1; seed <= 20; seed += 1) {
    const { trace } = recorded(scenario, seed);
    lost.add(trace.find(({ kind, node }) => kind === 'crash' && node === 'n1')!['lostWrites']);
  }
  // The writes before the crash point survive or are lost together. Later writes are always lost.
  expect([...lost].sort()).toEqual([1, 2]);
});
