import { expect, it } from 'vitest';
import { voteRetention } from '../../../../src/protocols/consensus/multi-paxos/properties/vote-retention.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

/** Node 0 deletes its vote in slot 3 while its log or snapshot covers the given number of slots. */
function forgets({ log = 0, snapshot = 0 }): readonly string[] {
  const trial = new Trial(voteRetention, new FakeWorld({ servers: 3 }));
  const disk = trial.world.diskOf(id(0));
  for (let slot = 1; slot <= log; slot += 1) disk.log('log').append(null);
  if (snapshot > 0) disk.cell<unknown>('snapshot', null).value = { index: snapshot, state: null };
  return trial.tell('onMap', id(0), 'accepted', 3, undefined).messages;
}

it('is violated only if a vote is deleted before the chosen value is known', () => {
  expect(forgets({ log: 2, snapshot: 1 })).toEqual([
    'n1 deleted its vote in slot 3 before learning the chosen value, so it cannot report the vote to the next leader.',
  ]);
  expect(forgets({ log: 3 })).toEqual([]);
  expect(forgets({ snapshot: 3 })).toEqual([]);
});

it('judges only the deletion of a vote', () => {
  const trial = new Trial(voteRetention)
    .tell('onMap', id(0), 'accepted', 3, { value: null })
    .tell('onMap', id(0), 'proposed', 3, undefined);
  expect(trial).toMatchObject({ messages: [], hasCompared: false });
  trial.tell('onMap', id(0), 'accepted', 3, undefined);
  expect(trial).toMatchObject({ violations: [{ nodes: [0] }], hasCompared: true });
});
