// 2.0.0 had two fields that restored a bug of 1.x. A scenario that had one now runs without the bug.
import { isStored } from '../stored.ts';
import { edited, fieldsOf, withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

const SYNCS = 'disk.interruptSyncs';
const COLLECTIONS = 'network.countCollections';
const SWITCHES = [SYNCS, COLLECTIONS];

const PROGRAMS = ['protocol.main', 'protocol.run'];
/** The network's bandwidth, or the rate of a `link` fault. */
const LIMIT = /^network\.bandwidth$|^(faults|nemesis)\..*\.rate$/;

/** 2.0.0 added the fields to the scenarios of 1.x, and its reports identify such a regression by a hash that covers them. */
export const addedSwitches: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario, { protocol }) {
    const paths = fieldsOf(scenario).map(({ path }) => path);
    const mayBeAsync = protocol?.asyncPrograms !== undefined || paths.some((path) => PROGRAMS.includes(path));
    const hasLimit = protocol !== null && paths.some((path) => LIMIT.test(path));
    const withSyncs = mayBeAsync ? withDefault(scenario, SYNCS, 'false') : scenario;
    return hasLimit ? withDefault(withSyncs, COLLECTIONS, 'false') : withSyncs;
  },
};

export const droppedSwitches: ScenarioStep = {
  changedIn: '3.0.0',
  apply: (scenario) =>
    edited(scenario, ({ path, key, data }) => {
      // An empty section would remove the inherited one, so a section that has no other field is dropped too.
      const names = isStored(data) ? Object.keys(data) : [];
      const hasOnlySwitch = names.length === 1 && SWITCHES.includes(`${path}.${names[0]}`);
      if (!SWITCHES.includes(path) && !hasOnlySwitch) return undefined;
      // A value in a row of the matrix has no key that could be removed.
      return key === null ? { value: '{}' } : { isRemoved: true };
    }),
};
