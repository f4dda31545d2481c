// The law: after a timed crash with `unsynced` or `subset` on a healthy disk, a program with synchronous syncs leaves
// the same files as its twin that awaits them.

import { describe, expect, it } from 'vitest';
import { sampled, sized } from '../size.ts';
import type { Fields } from './model/scenario.ts';
import { type Crash, crashesOf, filesAfter } from './syncs/crashes.ts';
import { FOUR_APPENDS, PROGRAMS } from './syncs/programs.ts';

/** Each time has ten crashes, so this step varies the state and the file system as well as the time. */
const STEP = 19;

for (const [index, [name, steps]] of Object.entries(PROGRAMS).entries()) {
  describe(`a program that ${name}`, () => {
    it.each(sampled(crashesOf(steps), STEP, index))(
      'leaves the same files as its twin after the crash %j',
      async (crash) => {
        const ofTwin = await filesAfter(crash, steps, 'awaited');
        expect(await filesAfter(crash, steps, 'synchronous')).toEqual(ofTwin);
      },
    );
  });
}

describe('a loop whose syncs end at 110, 120, 130 and 140 ms, and which loses power at 135 ms', () => {
  const CRASH: Crash = { atMs: 135, state: { unsynced: 'lost' }, fileSystem: 'posix', seed: 1 };

  function withFault(fault: Fields, fromMs: number, untilMs: number): Crash {
    return { ...CRASH, earlierFaults: [{ at: `${fromMs}ms`, for: `${untilMs - fromMs}ms`, ...fault }] };
  }

  const disk = (trouble: string): Fields => ({ disk: 'job', [trouble]: true });

  it.each([
    ['three records on a healthy disk', CRASH, '00112233'],
    ['the records before a kill', withFault({ kill: 'job' }, 125, 200), '001122'],
    ['the records before the disk became slow', withFault({ disk: 'job', slow: '3x' }, 113, 200), '001122'],
    ['three records if only the first sync was slow', withFault({ disk: 'job', sync: '12ms' }, 99, 101), '00112233'],
    ['the record before a stall', withFault(disk('stall'), 113, 200), '0011'],
    ['the record before the disk lies', withFault(disk('lying-sync'), 113, 200), '0011'],
    ['no claimed record, although the lies have ended', withFault(disk('lying-sync'), 113, 132), '0011'],
    ['a claimed record that an honest sync follows', withFault(disk('lying-sync'), 113, 122), '00112233'],
    ['three records if a failure of the disk meets no sync', withFault(disk('fail-sync'), 113, 117), '00112233'],
  ])('keeps %s, as its twin does', async (_, crash, a) => {
    expect(await filesAfter(crash, FOUR_APPENDS, 'synchronous')).toMatchObject({ a });
    expect(await filesAfter(crash, FOUR_APPENDS, 'awaited')).toMatchObject({ a });
  });

  // A failed sync causes an earlier crash, in which the seed decides what remains of the record that it was to persist.
  it.each([
    ['fail-sync', 90, /^00[1_]*$/],
    ['fail-sync', 113, /^0011[2_]*$/],
    ['full', 113, /^0011[2_]*$/],
  ])('completes no sync during %s from %i ms', async (trouble, fromMs, a) => {
    for (const seed of sized([1, 2], [1, 2, 3, 4])) {
      const crash = { ...withFault(disk(trouble), fromMs, 200), seed };
      expect((await filesAfter(crash, FOUR_APPENDS, 'synchronous')).a).toMatch(a);
    }
  });

  // A stated limit must still show, so that the manual loses it when it is corrected.
  it('is not delayed by a pause that starts inside it, unless it awaits its syncs', async () => {
    const crash = withFault({ pause: 'job' }, 113, 200);
    expect(await filesAfter(crash, FOUR_APPENDS, 'synchronous')).toMatchObject({ a: '00112233' });
    expect(await filesAfter(crash, FOUR_APPENDS, 'awaited')).toMatchObject({ a: '001122' });
  });
});
