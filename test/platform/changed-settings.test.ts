import { expect, it } from 'vitest';
import { changedSettings } from '../../src/platform/corpus/signature.js';

const SAVED = '{ protocol: { use: raft, preVote: false }, bug: local-reads, nodes: 3, clients: { count: 2 } }';
const SAME = { protocol: { use: 'raft', preVote: false }, bug: 'local-reads' };

it.each([
  [{}, []],
  [{ faults: [], expect: {} }, []],
  [{ bug: undefined }, ['bug']],
  [{ protocol: 'raft' }, ['protocol.preVote']],
  [{ nodes: 5, clients: { timeout: '1s' } }, ['nodes', 'clients.timeout']],
])('a scenario with %j differs from its saved copy in the settings %j', (fields, paths) => {
  expect(changedSettings(SAVED, { ...SAME, ...fields })).toEqual(paths);
});
