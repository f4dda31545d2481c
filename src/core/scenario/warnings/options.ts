import type { ProtocolDefinition } from '../../protocol/definition.ts';
import type { Scenario } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import type { Tree } from '../text/tree.ts';

/** Warns about options that have no effect because they require a different value of another option. */
export function warnAboutUnusedOptions(
  tree: Tree,
  protocol: ProtocolDefinition,
  options: Scenario['options'],
  problems: Problems,
): void {
  for (const { key, keySpan } of tree.kind === 'map' ? tree.entries : []) {
    for (const [other, values] of Object.entries(protocol.options[key]?.onlyWith ?? {})) {
      if (values.includes(options[other] as string | boolean)) continue;
      const needed = values.map((value) => `'${other}: ${value}'`).join(' or ');
      problems.warning(keySpan, `'${key}' has no effect here: it applies only with ${needed}`, {
        code: 'unused-setting',
      });
    }
  }
}

/** Warns about unused options in the `options` section, which sets options per node, role or region. */
export function warnAboutNodeOptions(tree: Tree | null, scenario: Scenario, problems: Problems): void {
  if (tree?.kind !== 'map' || problems.errors.length > 0) return;
  // An option of one node may depend on an option of another node. For example, a server's weight depends on the load
  // balancer's policy.
  const all = [scenario.options, ...Object.values(scenario.nodeOptions ?? {})];
  for (const { value } of tree.entries) {
    const given = value.kind === 'map' ? value.entries : [];
    const conditions = given.flatMap(({ key }) => Object.entries(scenario.protocol.options[key]?.onlyWith ?? {}));
    const met = conditions.map(([other, values]) => {
      return [other, values.find((wanted) => all.some((options) => options[other] === wanted))] as const;
    });
    warnAboutUnusedOptions(value, scenario.protocol, Object.fromEntries(met), problems);
  }
}
