import { namesOf, withNewName } from '../names.ts';
import { edited, type Field, type FieldChange, fieldsOf } from './fields.ts';
import type { Origin, ScenarioStep, StoredScenario } from './step.ts';

/** The lists of `expect` whose items may be names of properties. Those of `sometimes` and `never` are marks. */
const LISTS_PROPERTIES = /^expect\.(always|eventually|implied|violated|known)(\.\d+)?$/;
/** The part of a path that precedes a key which names a property or a metric. */
const BEFORE_NAME = /(?<=^expect\.(?:metrics|eventually(?:\.\d+)?)\.)\D.*/;

export const renamedChecks: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario, { protocol }) {
    const inUse = namesOf(protocol);
    return edited(scenario, (field) => {
      const { path, data } = field;
      if (LISTS_PROPERTIES.test(path) && typeof data === 'string') return withText(data, withNewName(data, inUse));
      return withPath(
        field,
        path.replace(BEFORE_NAME, (rest) => withNewName(rest, inUse)),
      );
    });
  },
};

/** The places in which a scenario sets an option of its protocol. */
const PATIENCE = /(?<=^(?:protocol|options\.[^.]+|(?:faults|nemesis)\..*set)\.)patience$/;

export const renamedFields: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario, origin) {
    const option = successorOfPatience(scenario, origin);
    const rename = (path: string) =>
      path.replace(/^expect\.deadline$/, 'expect.outageThreshold').replace(PATIENCE, option);
    return edited(scenario, (field) => {
      const { path, data } = field;
      const isPath = /^find\.(smallest|largest)$/.test(path) && typeof data === 'string';
      return isPath ? withText(data, rename(data)) : withPath(field, rename(path));
    });
  },
};

function successorOfPatience(scenario: StoredScenario, { protocol }: Origin): string {
  if (protocol !== null)
    return ['patience', 'viewChangeTimeout', 'retryTimeout'].find((name) => name in protocol.options) ?? 'patience';
  const named = fieldsOf(scenario).flatMap(({ path, data }) => (/^protocol(\.use)?$/.test(path) ? [data] : []));
  if (named.includes('pbft')) return 'viewChangeTimeout';
  return named.includes('quorum-replication') || named.includes('hash-ring') ? 'retryTimeout' : 'patience';
}

function withText(text: string, renamed: string): FieldChange | undefined {
  return renamed === text ? undefined : { value: JSON.stringify(renamed) };
}

/** Renames the steps of the path that the field's own key spells. */
function withPath({ path, key }: Field, renamed: string): FieldChange | undefined {
  if (key === null || renamed === path) return undefined;
  const steps = key.split('.');
  const own = renamed.split('.').slice(-steps.length);
  const newKey = [...steps.slice(0, steps.length - own.length), ...own].join('.');
  return newKey === key ? undefined : { key: newKey };
}
