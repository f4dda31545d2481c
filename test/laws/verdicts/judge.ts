// Runs one cell through the public library.

import { defaultRegistry, defineProtocol, loadScenarios, protocols, runSeed, Sweep } from '../../../src/api/index.ts';
import { livenessOf } from '../../../src/core/checkers/liveness/registry.ts';
import type { Fields } from '../model/scenario.ts';
import { type Cell, expectOf, microsecondsIn, scenarioOf } from './cells.ts';
import type { Untyped } from './defects.ts';

export const LIVENESS_PROPERTIES = protocols.flatMap((protocol) => livenessOf(protocol).map(({ name }) => name));

export interface Judgement {
  /** A `warning` is a pass that names the property in a warning. */
  readonly verdict: 'pass' | 'warning' | 'inconclusive' | 'fail';
  /** False if the defect did not act before the run ended. */
  readonly hasShown: boolean;
  /** True if the run itself contradicts a statement, whatever the extra time would find. */
  readonly missesDeadline: boolean;
  readonly violated: readonly string[];
  readonly description: string;
}

export function judge(cell: Cell): Judgement {
  const { subject, variant } = cell;
  const protocol = protocols.find(({ name }) => name === subject.protocol)!;
  let shownUs = variant.defect === undefined ? 0 : Number.POSITIVE_INFINITY;
  const stage = {
    microseconds: (ms: number) => microsecondsIn(cell, ms),
    shows(node: Untyped) {
      shownUs = Math.min(shownUs, node.wallClock());
    },
  };
  const registry = variant.defect ? registryWith(protocol, (Base) => variant.defect!(Base, stage)) : defaultRegistry();
  const fields = scenarioOf(cell, durationsOf(protocol));
  const document = {
    ...fields,
    protocol: { use: variant.defect ? './defective.mjs' : protocol.name, ...(fields.protocol as Fields) },
    clients: protocol.workloads.length > 0 ? fields.clients : undefined,
  };
  const text = JSON.stringify({
    ...document,
    expect: expectOf(cell, load(JSON.stringify(document), registry).run.settleUs),
  });
  const scenario = load(text, registry);

  const { result } = runSeed(scenario, 1);
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(result);
  const { verdict, diagnostics } = sweep.finish();
  const warns = diagnostics.some((each) => each.kind === 'undeclared-stop' && each.subject === subject.property);
  const messages = [...result.violations, ...diagnostics].map(({ message }) => message);
  return {
    verdict: verdict === 'pass' && warns ? 'warning' : verdict,
    hasShown: shownUs <= result.virtualTimeUs,
    missesDeadline:
      result.violations.length > 0 && result.violations.every(({ message }) => /^not within/.test(message)),
    violated: result.violations.map(({ property }) => property),
    description: `${verdict} in seed 1 of ${text}: ${messages.join(' | ')}`,
  };
}

function registryWith(protocol: Untyped, derive: (Base: Untyped) => Untyped) {
  const node =
    typeof protocol.node === 'function'
      ? derive(protocol.node)
      : Object.fromEntries(Object.entries(protocol.node).map(([role, Base]) => [role, derive(Base)]));
  return defaultRegistry(defineProtocol({ ...protocol, name: 'defective', node, bugs: [] }));
}

function durationsOf({ options }: { readonly options: Readonly<Record<string, Untyped>> }): Record<string, string> {
  const durations = Object.entries(options).filter(([, { kind }]) => kind.startsWith('duration'));
  return Object.fromEntries(durations.map(([name, option]) => [name, option.default]));
}

function load(text: string, registry: ReturnType<typeof defaultRegistry>) {
  const { scenarios, problems } = loadScenarios({ file: 'verdicts.yaml', text, registry });
  if (scenarios.length === 0) throw new Error(`${problems[0]!.message}, in ${text}`);
  return scenarios[0]!;
}
