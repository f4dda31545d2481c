// A default that can decide a result gets a note. Each note has harmless twins that do not get it.
import { describe, expect, it } from 'vitest';
import { scenariosOf } from '../runner/scenario-of.js';

/** Returns the notes on omitted settings of a file with these lines. */
function notesOf(...lines: readonly string[]) {
  const [scenario] = scenariosOf(['scenario: a', ...lines].join('\n'));
  return (scenario!.warnings ?? []).filter(({ code }) => code === 'omitted-setting');
}

describe('the note on the phase of the timers', () => {
  const polled = (use: string, more = '') => `protocol: { use: ${use}, pingInterval: 200ms, deadAfter: 1s${more} }`;
  const PRIMARY_BACKUP = polled('primary-backup');
  const pause = (length: string) => `faults: [{ at: 3..4s, pause: n1, for: ${length} }]`;

  it('names the fault on its line, and advises starts that cover one interval', () => {
    const faults = ['faults:', '  - { at: 1s, crash: n2, for: 3s }', '  - { at: 5..6s, pause: primary, for: 900ms }'];
    expect(notesOf(PRIMARY_BACKUP, ...faults)).toMatchObject([
      {
        line: 5,
        isNote: true,
        message: expect.stringMatching(/the length of faults\[1\] is close to the timeout.*the same phase$/),
        suggestion: expect.stringContaining('--set run.start=0..200ms'),
      },
    ]);
  });

  it('names the latency, which can bring even a brief pause close to the timeout', () => {
    const [note] = notesOf(PRIMARY_BACKUP, pause('20ms'), 'network: { latency: 1..900ms }');
    expect(note!.message).toContain('the variation in latency');
  });

  it.each([
    ['a delay', PRIMARY_BACKUP, 'faults: [{ at: 3s, link: { from: primary, to: view1 }, delay: 900ms, for: 2s }]'],
    ['a crash', PRIMARY_BACKUP, 'faults: [{ at: 3s, crash: primary, for: 950ms }]'],
    ['a range of lengths', PRIMARY_BACKUP, pause('100..900ms')],
    ['a nemesis', PRIMARY_BACKUP, 'nemesis: [{ pause: any, every: 3s, for: 900ms }]'],
    ['chain-replication', polled('chain-replication'), pause('900ms')],
    ['hash-ring', polled('hash-ring'), pause('900ms')],
    [
      'a shorter pause, if the latency varies widely',
      PRIMARY_BACKUP,
      `${pause('750ms')}\nnetwork: { latency: 1..90ms }`,
    ],
  ])('is there for %s', (_, protocol, faults) => {
    expect(notesOf(protocol, faults)).toHaveLength(1);
  });

  it.each([
    ['staggered starts', [PRIMARY_BACKUP, pause('900ms'), 'run: { start: 0..200ms }']],
    ['a common start that the file chooses', [PRIMARY_BACKUP, pause('900ms'), 'run: { start: 0 }']],
    ['a monitor that acts at the timeout itself', [polled('primary-backup', ', watch: true'), pause('900ms')]],
    ['a replicated view service', [PRIMARY_BACKUP, pause('900ms'), 'nodes: { replica: 3, view-service: 3 }']],
    ['a much shorter pause', [PRIMARY_BACKUP, pause('500ms')]],
    ['a shorter pause, if the latency is steady', [PRIMARY_BACKUP, pause('750ms'), 'network: { latency: 90ms }']],
    ['a much longer pause', [PRIMARY_BACKUP, pause('2s')]],
    ['a cut link', [PRIMARY_BACKUP, 'faults: [{ at: 3s, isolate: n1, for: 900ms }]']],
    ['a named mix', ['protocol: { use: primary-backup, pingInterval: 2s, deadAfter: 3s }', 'nemesis: default']],
    ['a protocol without such a monitor', ['protocol: raft', pause('900ms')]],
  ])('is absent for %s', (_, lines) => {
    expect(notesOf(...lines)).toEqual([]);
  });
});
