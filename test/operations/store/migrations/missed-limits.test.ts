import { describe, expect, it } from 'vitest';
import { afterText } from '../../../../src/core/scenario/sections/eventually.ts';
import { migrateArtifact } from '../../../../src/operations/store/migrations/artifacts.ts';
import { migrateRegression } from '../../../../src/operations/store/migrations/regressions.ts';
import { migrateScenario } from '../../../../src/operations/store/migrations/scenarios/steps.ts';
import { scenariosOf } from '../../../core/runner/scenario-of.ts';

const CORRECT = 'scenario: a\nprotocol: raft\nfaults: [{ at: 1s, crash: n1 }]\n';
const BUGGY = `${CORRECT}bug: vote-not-persisted\n`;
const AFTER_SETTLE = 'not within 2 s after settle (10.000 s): no response';

function migrated(text: string, message = AFTER_SETTLE, { release = '2.0.0', property = 'progress' } = {}): string {
  return migrateScenario({ text, overrides: [] }, { release, protocol: null, failure: { property, message } }).text;
}

function writtenLimitsOf(text: string): readonly string[] {
  const written = scenariosOf(text)[0]!.expect.eventually.filter(({ hasWrittenLimit }) => hasWrittenLimit);
  return written.map(({ property, withinUs, after }) => `${property} ${withinUs / 1000} ${afterText(after)}`);
}

describe('a stored miss of a default limit', () => {
  it.each([
    ['', AFTER_SETTLE, 'progress 2000 settle'],
    ['', 'not within 3.000 s after settle (10.000 s): no response', 'progress 3000 settle'],
    ['expect: { eventually: [progress] }', AFTER_SETTLE, 'progress 2000 settle'],
    ['expect:\n  eventually:\n  - progress: true', 'not within 500 ms after settle (1 s): no', 'progress 500 settle'],
    [
      'expect: { eventually: [progress, { progress: true, after: crash }] }',
      'not within 2 s after the start of crash (1.000 s): no response',
      'progress 2000 crash',
    ],
    [
      'expect: { eventually: [{ progress: true, after: crash }, { progress: true, after: crash.end }] }',
      'not within 2 s after the end of crash (2.000 s): no response',
      'progress 2000 crash.end',
    ],
    [
      'expect: { eventually: [{ progress: true, after: anytime }] }',
      'not within 2 s after 4.000 s: no response',
      'progress 2000 anytime',
    ],
  ])('gets its limit written, with %j and %j', (lines, message, limit) => {
    expect(writtenLimitsOf(migrated(BUGGY + lines, message))).toEqual([limit]);
  });

  it('gets the value that its property needs', () => {
    const text = migrated(`${BUGGY}clients: 0`, AFTER_SETTLE, { property: 'leader' });
    expect(writtenLimitsOf(text)).toEqual(['leader 2000 settle']);
  });

  it('gets its limit if the nodes are programs', () => {
    expect(migrated('scenario: a\nprotocol: { main: ./app.js }')).toContain('within: 2s');
  });

  it.each([
    ['the protocol is built in and has no planted bug', CORRECT, '2.0.0'],
    ['the protocol is a preset', 'scenario: a\nprotocol: { preset: etcd }', '2.0.0'],
    ['the limit was written', `${BUGGY}expect: { eventually: [{ progress: true, within: 2s }] }`, '2.0.0'],
    ['this release stored it', BUGGY, '3.0.0'],
  ])('is unchanged if %s', (_, text, release) => {
    expect(migrated(text, AFTER_SETTLE, { release })).toBe(text);
  });

  it('is found in the comment of a regression, even across a line break', () => {
    const text = `# Shrunk from a.yaml, a, seed 1. It violates\n# progress:\n# ${AFTER_SETTLE}\n\n${BUGGY}`;
    const origin = { release: '2.0.0', protocol: null };
    expect(writtenLimitsOf(migrateRegression({ text }, origin).text)).toEqual(['progress 2000 settle']);
  });
});

it.each([
  ['liveness', '2.0.0', undefined],
  ['safety', '2.0.0', 'abc'],
  ['liveness', '3.0.0', 'abc'],
])('an artifact of a %s violation from %s has the digest %s', async (kind, version, digest) => {
  const artifact = {
    schemaVersion: 2,
    tool: { version },
    digest: 'abc',
    source: { text: CORRECT },
    changes: { overrides: [] },
    violation: { property: 'progress', kind, message: AFTER_SETTLE },
  };
  expect((await migrateArtifact(artifact, 'a.json', async () => ({ protocol: null }))).digest).toBe(digest);
});
