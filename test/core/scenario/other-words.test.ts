// A word that only resembles a field is an error with a hint. It is never ignored.
import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../src/api/index.ts';
import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { scenarioOf, scenariosOf } from '../runner/scenario-of.ts';

describe.each([
  ['office', 'leaderRole'],
  ['exclusiveOffice', 'singleLeader'],
  ['advice', 'warnings'],
  ['takesSuspicionsBack', 'retractsSuspicions'],
  ['door', 'entryRole'],
  ['lacks', 'unsupportedOperations'],
  ['answers', 'replyQuorum'],
])('a definition with %s instead of %s', (word, field) => {
  const source = { ...raft, [word]: null };
  const message = `unknown field '${word}'. Did you mean '${field}'?`;

  it('is refused by defineProtocol', () => {
    expect(() => defineProtocol(source as never)).toThrow(message);
  });

  it('is refused by the loader if it is a plain copy', () => {
    expect(() => scenarioOf('', source)).toThrow(message);
  });
});

it.each([
  ['protocol: { use: pbft, patience: 1s }', "Did you mean 'viewChangeTimeout'"],
  ['protocol: { use: hash-ring, patience: 1s }', "Did you mean 'retryTimeout'"],
  ['protocol: raft\nexpect: { deadline: 1s }', "'outageThreshold' sets"],
  ['protocol: raft\nexpect: { needsControl: true }', "'calmLatency' and 'calmSync'"],
  ['protocol: raft\nnetwork: { countCollections: false }', 'Delete this field. The entries of a Map'],
  ['protocol: raft\ndisk: { interruptSyncs: false }', 'Delete this field. Synchronous syncs'],
])('the scenario %j is refused with a hint', (fields, hint) => {
  expect(() => scenariosOf(`scenario: test\n${fields}`)).toThrow(hint);
});
