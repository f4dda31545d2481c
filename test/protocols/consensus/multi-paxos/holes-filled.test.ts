import { expect, it } from 'vitest';
import type { Accept } from '../../../../src/protocols/consensus/multi-paxos/messages.ts';
import { holesFilled } from '../../../../src/protocols/consensus/multi-paxos/properties/holes-filled.ts';
import { id, Trial } from '../../../core/checkers/fake-world.ts';

const ballotOf = (node: number) => ({ round: node + 1, node: id(node) });

function asks(trial: Trial, node: number, first: number, count = 1, ballot = ballotOf(node)): readonly string[] {
  const commands = Array.from({ length: count }, () => null);
  const accept: Accept = { type: 'Accept', ballot, first, commands };
  trial.tell('onSend', id(node), id(2), accept);
  return trial.messages;
}

/** Makes a majority of three choose a value in the slot. */
function choose(trial: Trial, slot: number): void {
  for (const node of [0, 1]) {
    trial.tell('onMap', id(node), 'accepted', slot, { ballot: ballotOf(0), value: null });
    trial.tell('onDurable', id(node), 1, true);
  }
}

it('is violated by a leader that skips an undecided slot', () => {
  const trial = new Trial(holesFilled);
  choose(trial, 1);
  expect(asks(trial, 1, 3)).toEqual([
    'n2 proposed slot 3 but skipped undecided slot 2, so later commands can never be executed.',
  ]);
});

it('holds if the slot is chosen, was already proposed, or is proposed again', () => {
  const trial = new Trial(holesFilled);
  choose(trial, 1);
  choose(trial, 2);
  asks(trial, 1, 3, 2);
  asks(trial, 1, 5);
  expect(asks(trial, 1, 3, 2)).toEqual([]);
});

it('lets a leader skip a slot that was chosen after its first proposal', () => {
  const skipsTo = (slot: number) => {
    const trial = new Trial(holesFilled);
    asks(trial, 1, 1);
    choose(trial, 2);
    return asks(trial, 1, slot);
  };
  expect(skipsTo(3)).toEqual([]);
  expect(skipsTo(4)).toHaveLength(1);
});

it('does not count what a leader proposed in an earlier ballot', () => {
  const resumesAt = (slot: number) => {
    const trial = new Trial(holesFilled);
    asks(trial, 1, 1);
    trial.tell('onSend', id(1), id(2), { type: 'Prepare' });
    return asks(trial, 1, slot, 1, { round: 9, node: id(1) });
  };
  expect(resumesAt(1)).toEqual([]);
  expect(resumesAt(2)).toHaveLength(1);
});
