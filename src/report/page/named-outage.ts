import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { outageInWords } from '../terminal/outages.ts';
import type { Sighting } from './extremes.ts';
import { passagesOf } from './named-seeds.ts';

/** Returns the start of the outage that a text describes in a seed, if it describes one. */
export function outageStartIn({ evidence, scenario }: ScenarioResult, seed: number, text: string): number | undefined {
  const unwrapped = text.replace(/\s+/g, ' ');
  const outages = [...evidence.outages.values()].filter((each) => each.seed === seed);
  return outages.find(({ outage }) => unwrapped.includes(outageInWords(outage, scenario)))?.outage.fromUs;
}

/** Returns the run that a sentence about an outage names. */
export function namedOutage(result: ScenarioResult, sentence: string): Sighting | undefined {
  const [seed] = passagesOf(sentence).flatMap(({ sighting }) => sighting?.seed ?? []);
  return seed === undefined ? undefined : { seed, atUs: outageStartIn(result, seed, sentence) };
}
