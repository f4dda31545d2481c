import type { ScenarioText } from '../../../core/scenario/text/scenario-text.ts';
import { fieldsOf, withDefault } from './scenarios/fields.ts';
import type { Failure, Origin } from './scenarios/step.ts';
import { LAST_OF_1, migrateScenario } from './scenarios/steps.ts';

/** What `savedBy` says of a file that does not record its release. */
const UNRECORDED = '1.x';

/** A user may have renamed the scenario, or removed the comment, so either identifies a saved failure. */
const SAVED_NAME = /-shrunk$/;
const SAVED_COMMENT = /^# (Shrunk from |Found by .*splitbrain |Seed \d+ of this scenario violated )/;

/**
 * Returns the release whose defaults a regression file has, or null if `shrink`, `--keep` or `hunt` did not write it.
 *
 * @param hasOriginal whether the file is an original scenario, or has one beside it
 */
export function releaseOfRegression(text: string, hasOriginal: boolean): string | null {
  const isSaved = hasOriginal || SAVED_COMMENT.test(text);
  // Most files are not regressions, and need not be parsed.
  if (!isSaved && !text.includes('-shrunk') && !text.includes('savedBy')) return null;
  const written = fieldsOf({ text, overrides: [] }).filter(({ place }) => place === 'file');
  const valueAt = (wanted: string) => written.find(({ path }) => path === wanted)?.data;
  const savedBy = valueAt('savedBy') ?? (isSaved || SAVED_NAME.test(String(valueAt('scenario'))) ? UNRECORDED : null);
  if (savedBy === null) return null;
  return savedBy === UNRECORDED ? LAST_OF_1 : String(savedBy);
}

/** The overrides of a command line are written for this release, so only the file is migrated. */
export function migrateRegression(source: ScenarioText, origin: Origin, target?: string): ScenarioText {
  const recorded = withDefault({ ...source, overrides: [] }, 'savedBy', UNRECORDED);
  const { text, files } = migrateScenario(recorded, { ...origin, failure: failureIn(source.text) }, target);
  return { text, files };
}

function failureIn(text: string): Failure | undefined {
  const [header = ''] = /^(#.*\r?\n)*/.exec(text) ?? [];
  const [, property, message] = /It violates (\S+): (.*)/.exec(header.replace(/\r?\n#/g, '')) ?? [];
  return property === undefined ? undefined : { property, message: message! };
}
