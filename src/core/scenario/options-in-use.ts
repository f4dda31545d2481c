import type { Scenario } from './scenario.ts';

type Options = Scenario['options'];

/** Returns the options under `protocol`, followed by each variation that a role, a node or a `deploy` makes of them. */
export function optionsInUse(
  { options, roleOptions = {} }: Pick<Scenario, 'options' | 'roleOptions'>,
  { nodeOptions = {}, faults, nemesis }: Pick<Scenario, 'nodeOptions' | 'faults' | 'nemesis'>,
): readonly Options[] {
  const deployed = [...faults, ...(nemesis?.entries ?? [])].flatMap(({ modifiers }) => modifiers['set'] ?? []);
  const changes = [...Object.values(roleOptions), ...Object.values(nodeOptions), ...deployed];
  return [options, ...changes.map((changed) => ({ ...options, ...changed }))];
}
