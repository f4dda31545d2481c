import type { ServerState, StateFields } from '../../../protocol/examples.ts';
import type { ServerPlan } from '../../cluster-plan.ts';
import type { Problems } from '../../text/problem.ts';
import { asMap, checkKeys, listed } from '../../text/section.ts';
import { type MapTree, shortened, type Tree, valueAt } from '../../text/tree.ts';
import { type Context, readField } from './state-fields.ts';

/** Reads a map from node names to states. Returns the valid fields of each server, which are none if it is not listed. */
export function readStates(
  tree: Tree,
  what: string,
  servers: readonly ServerPlan[],
  fieldsOf: (role: string | null) => StateFields,
  problems: Problems,
): readonly ServerState[] {
  const names = servers.map(({ name }) => name);
  const map = asMap(tree, what, problems, `a state for each node, as in { ${names[0]}: { down: true } }`);
  for (const { key, keySpan } of map?.entries ?? []) {
    if (!names.includes(key)) problems.error(keySpan, `unknown node '${shortened(key)}'`, { expected: listed(names) });
  }
  return servers.map(({ name, role }) => {
    const state = asMap(map && valueAt(map, name), name, problems);
    return state === null ? {} : readFields(state, `${what}.${name}`, fieldsOf(role), { names, problems });
  });
}

function readFields(map: MapTree, what: string, fields: StateFields, context: Context): ServerState {
  checkKeys(map, Object.keys(fields), what, context.problems);
  const known = map.entries.filter(({ key }) => Object.hasOwn(fields, key));
  const values = known.map(({ key, value }) => [key, readField(value, key, fields[key]!, context)]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined));
}
