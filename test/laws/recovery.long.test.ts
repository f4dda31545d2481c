// Two laws of liveness: nothing stays broken in a pass, and a guess never fails a run. Their cases come from the
// protocols' definitions, so a new message, timer or timeout is tried without a change here.
import { beforeAll, describe, expect, it } from 'vitest';
import { sampled, sized } from '../size.ts';
import { shuffled } from './model/shuffled.ts';
import { deafnessesOf, tryDeafness } from './recovery/deafness.ts';
import { slownessesOf, trySlowness } from './recovery/slowness.ts';
import { MAIN_STORIES, OTHER_STORIES, type Story } from './recovery/stories.ts';

const TIMEOUT_MS = 3_600_000;
const ALL = Number.POSITIVE_INFINITY;

/** The sizes are the number of stories per protocol, and of cases per story. */
const GROUPS = [
  { name: 'the main protocols', stories: MAIN_STORIES, perProtocol: sized(1, ALL), perStory: sized(4, ALL) },
  { name: 'the other protocols', stories: sampled(OTHER_STORIES, 7), perProtocol: ALL, perStory: sized(3, 20) },
];

const descriptions = (trials: readonly { readonly description: string }[]) =>
  trials.map(({ description }) => description).join('\n');

describe.each(GROUPS)('in $name', { timeout: TIMEOUT_MS }, ({ stories, perProtocol, perStory }) => {
  function sampleOf<Case>(casesOf: (story: Story) => readonly Case[]): Case[] {
    const byProtocol = [...Map.groupBy(stories, ({ protocol }) => protocol)];
    const chosen = byProtocol.flatMap(([protocol, all]) => shuffled(all, protocol).slice(0, perProtocol));
    return chosen.flatMap((story) => shuffled(casesOf(story), JSON.stringify(story)).slice(0, perStory));
  }

  describe('a node that ignores one kind of message or timer after a fault', () => {
    let trials: readonly ReturnType<typeof tryDeafness>[];

    beforeAll(() => {
      trials = sampleOf(deafnessesOf).map(tryDeafness);
    }, TIMEOUT_MS);

    it('does not pass if that does lasting harm', () => {
      const harmful = trials.filter(({ effect }) => effect === 'harmful');
      expect(descriptions(harmful.filter(({ verdict }) => verdict === 'pass'))).toBe('');
      expect(harmful).not.toHaveLength(0);
    });

    it('does not fail if that does no harm', () => {
      const harmless = trials.filter(({ effect }) => effect === 'harmless');
      expect(descriptions(harmless.filter(({ verdict }) => verdict === 'fail'))).toBe('');
      expect(harmless).not.toHaveLength(0);
    });
  });

  it('a timeout that is 10 to 1,000 times as long does not fail', () => {
    const trials = sampleOf(slownessesOf).flatMap((each) => trySlowness(each) ?? []);
    expect(descriptions(trials.filter(({ verdict }) => verdict === 'fail'))).toBe('');
    expect(trials).not.toHaveLength(0);
  });
});
