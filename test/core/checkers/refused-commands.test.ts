import { describe, expect, it } from 'vitest';
import { refusedCommands } from '../../../src/core/checkers/refused-commands.ts';
import { id, Trial } from './fake-world.ts';

describe.each([
  ['add', [0, 1, 2, 2]],
  ['remove', [0, 1]],
] as const)('a request to %s a member that must be refused', (change, changed) => {
  const request = { type: 'Reconfigure', change, node: id(2) };
  const deliver = (run: Trial) => run.emit('onDeliver', id(3), id(0), request);
  const asked = () => deliver(new Trial(refusedCommands).tell('onMustRefuse', id(0), { change, members: [id(2)] }));
  const commits = (run: Trial, members: readonly number[]) =>
    run.tell('onConfiguration', id(1), { index: 1, members: members.map(id) });

  it('is a violation if it takes effect', () => {
    expect(commits(asked(), changed).violations).toMatchObject([{ nodes: [0, 1] }]);
    expect(commits(asked(), [0, 1, 2]).violations).toEqual([]);
  });

  it('is not blamed for the effect of a later, valid request', () => {
    expect(commits(deliver(asked()), changed).violations).toEqual([]);
  });
});
