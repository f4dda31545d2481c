import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { load } from '../protocols/conformance/subjects.ts';

/** Each of the n − 1 lieutenants acts as the commander of the others, recursively to depth m. */
describe('the oral-message algorithm', () => {
  it.each([
    [1, 9],
    [2, 156],
    [3, 3609],
  ])('with m = %i sends %i messages', (traitors, messages) => {
    const lines = [
      'scenario: generals',
      `protocol: { use: byzantine-generals, traitors: ${traitors} }`,
      `nodes: ${3 * traitors + 1}`,
      'run: { for: 1s, settle: 0 }',
    ];
    const { record } = runSeed(load('generals.yaml', lines.join('\n'))[0]!, 1, { record: true });
    expect(record!.trace.filter(({ kind }) => kind === 'send')).toHaveLength(messages);
  });
});
