import { expect, it } from 'vitest';
import { inOrder, nextValue, type Tried } from '../../../../src/core/runner/threshold/search.ts';
import { parseSearchRange, settingText } from '../../../../src/core/scenario/fields/search-range.ts';
import type { Find } from '../../../../src/core/scenario/find.ts';
import { randomStream } from '../../../../src/core/sim/random/random.ts';

function rangeOf(text: string) {
  const parsed = parseSearchRange(text);
  if (!parsed.ok) throw new Error(parsed.message);
  return parsed.value;
}

function search(find: Find, causeOf: (value: number) => string | null): readonly Tried[] {
  const tried: Tried[] = [];
  for (let value = nextValue(find, tried); value !== null; value = nextValue(find, tried)) {
    expect(tried.map((each) => each.value)).not.toContain(value);
    tried.push({ value, cause: causeOf(value), passes: causeOf(value) === null });
  }
  return inOrder(find, tried);
}

it.each(['50ms..2s', '1ms..1h', '0..10s', '3..9', '0..1000', '0..20%', '1..5000/s', '0.5..16'])(
  'brackets any threshold in %s within 5%% and 15 values',
  (text) => {
    const range = rangeOf(text);
    const random = randomStream('1', text);
    const least = range.low || range.high / 1000;
    for (let round = 0; round < 100; round += 1) {
      const threshold = least * (range.high / least) ** random();
      const goal = round % 2 === 0 ? 'smallest' : 'largest';
      const passes = (value: number) => (goal === 'smallest' ? value >= threshold : value <= threshold);
      const tried = search({ goal, path: 'x', range }, (value) => (passes(value) ? null : 'bound'));
      const position = tried.findIndex((each) => each.passes);
      const [failing, passing] = [tried[position - 1]!.value, tried[position]!.value];
      expect(Math.abs(passing - failing)).toBeLessThanOrEqual(Math.max(0.05 * threshold, Number(range.isWhole)));
      expect(tried.length).toBeLessThanOrEqual(15);
      expect(rangeOf(`0..${settingText(passing, range)}`).high).toBe(passing);
    }
  },
);

it('finds a narrow window between two expectations', () => {
  const tried = search({ goal: 'smallest', path: 'x', range: rangeOf('1..100000') }, (value) => {
    if (value < 700) return 'accuracy';
    return value > 760 ? 'speed' : null;
  });
  expect(tried.find(({ passes }) => passes)!.value).toBeLessThanOrEqual(735);
});
