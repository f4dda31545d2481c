import { editDistance, nearest } from '../../base/text/nearest.ts';
import type { Metric } from '../../metrics/metric.ts';

/** Stop words that do not help to identify a metric. */
const stopWords = new Set(
  'time times rate max min mean avg average median tail total longest per the of leader service operation request write read'.split(
    ' ',
  ),
);

/** A name within this edit distance of a known name is treated as a typo. */
const MAX_TYPO_DISTANCE = 2;

/**
 * Suggests a metric for an unknown name. The search tries typo corrections first, then synonyms (`outage`,
 * `max-downtime`), and finally the closest spelling. Returns null if no metric name is close.
 * @param isPlausible decides whether the closest spelling may be suggested
 */
export function nameMeant(
  given: string,
  known: readonly Pick<Metric, 'name' | 'words'>[],
  isPlausible: (name: string) => boolean = () => true,
): string | null {
  const alike = nearest(given, known.map(({ name }) => name).filter(isPlausible));
  if (alike !== null && editDistance(given, alike) <= MAX_TYPO_DISTANCE) return alike;
  const words = given
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z]+/)
    .filter((word) => word !== '');
  const significant = words.filter((word) => !stopWords.has(word));
  const called = (significant.length > 0 ? significant : words).map((word) => {
    return known.find((metric) => metric.words?.includes(word))?.name;
  });
  const [first] = called;
  return first !== undefined && !called.includes(undefined) ? first : alike;
}
