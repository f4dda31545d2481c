// The checks that a protocol and its workload have by default. A report subtracts those that got a verdict.

import { isAssertion } from '../base/text/names.ts';
import { membersChanged } from '../checkers/liveness/members-changed.ts';
import { oneLeader } from '../checkers/liveness/one-leader.ts';
import { findLiveness } from '../checkers/liveness/registry.ts';
import { someDecided } from '../checkers/liveness/some-decided.ts';
import type { PropertyDefinition } from '../checkers/property.ts';
import { DefinitionError } from './answers.ts';
import { defaultOf } from './fields/leaf.ts';
import { livenessChecks } from './liveness-checks.ts';
import { optionsInUse } from './options-in-use.ts';
import type { Omission, Scenario, UsualCheck } from './scenario.ts';
import { lostRoleOf } from './sections/eventually.ts';
import type { Topology } from './sections/topology.ts';

interface Setting extends Pick<Scenario, 'run' | 'faults'> {
  /** Returns the safety properties that are guaranteed for a topology. */
  readonly safetyOf: (topology: Topology) => readonly string[];
  /** Whether the scenario sets this field of `expect`. */
  readonly sets: (field: 'always' | 'eventually' | 'implied' | 'violated') => boolean;
}

/** The observations from which an undeclared property follows. */
const IMPLIED_BY: Readonly<Record<string, PropertyDefinition['needs']>> = {
  [oneLeader.name]: ['role'],
  [someDecided.name]: [['paxos:propose', 'paxos:promise', 'paxos:vote', 'transaction:voted']],
};

/** The omissions only explain. Whether a check is missing is decided after the runs, also if no omission is known. */
export function usualChecks(topology: Topology, setting: Setting): readonly UsualCheck[] {
  const { protocol } = topology;
  const { implied } = livenessChecks(topology);
  const safety = checksOf('safety', topology, setting.safetyOf, () => listOmission('always', setting));
  const liveness = checksOf('liveness', topology, livenessOf, (name) => livenessOmission(name, topology, setting));
  return [
    ...safety.map((check) => ({ ...check, needs: protocol.properties.find(({ name }) => name === check.name)?.needs })),
    ...liveness.map((check) =>
      implied.includes(check.name)
        ? { ...check, isImplied: true, needs: IMPLIED_BY[check.name] }
        : { ...check, needs: findLiveness(check.name, protocol)?.needs },
    ),
    ...omittedGoals(topology, setting),
  ];
}

/** A goal that only follows from the definition is missed only if a setting may have turned it off. */
function omittedGoals(topology: Topology, setting: Setting): readonly UsualCheck[] {
  const changesMembers = setting.faults.some(({ subject }) => subject.kind === 'membership');
  return livenessChecks(topology).derived.flatMap((name) => {
    const omittedBy = livenessOmission(name, topology, setting);
    const applies = omittedBy !== undefined && (changesMembers || name !== membersChanged.name);
    return applies ? { name, kind: 'liveness', isImplied: true, omittedBy } : [];
  });
}

/** Returns the properties that declare a feature which neither a node nor a fault of the scenario uses. */
export function unusedProperties(
  topology: Topology,
  setting: Pick<Scenario, 'nodeOptions' | 'faults' | 'nemesis'>,
): readonly string[] {
  const entries = [...setting.faults, ...(setting.nemesis?.entries ?? [])];
  const changesMembers = entries.some(({ subject }) => subject.kind === 'membership');
  const uses = optionsInUse(topology, setting).map((options) => ({ options, changesMembers }));
  return topology.protocol.properties
    .filter(({ isUsedBy }) => isUsedBy && !uses.some(isUsedBy))
    .map(({ name }) => name);
}

function checksOf(
  kind: UsualCheck['kind'],
  topology: Topology,
  namesOf: (topology: Topology) => readonly string[],
  omissionOf: (name: string) => Omission | undefined,
): readonly UsualCheck[] {
  const withClients = { ...topology, hasHistory: topology.hasHistory || topology.workload !== null };
  // An assertion describes one way to implement a protocol, and is no guarantee that an option could give up.
  const byDefault = withDefaultOptions(withClients, namesOf).filter((name) => !isAssertion(name));
  const guaranteed = namesOf(withClients);
  const applicable = namesOf(topology);
  return [...new Set([...byDefault, ...guaranteed])].map((name) => {
    if (!guaranteed.includes(name)) return { name, kind, omittedBy: { cause: 'options' } };
    if (!applicable.includes(name)) return { name, kind, omittedBy: { cause: 'no-load' } };
    return { name, kind, omittedBy: omissionOf(name) };
  });
}

function livenessOf(topology: Topology): readonly string[] {
  const { promised, reported, implied } = livenessChecks(topology);
  return [...promised, ...reported, ...implied];
}

function livenessOmission(name: string, topology: Topology, setting: Setting): Omission | undefined {
  const role = lostRoleOf(name, topology, setting.faults);
  if (role !== null) return { cause: 'lost-role', role };
  if (setting.run.settleUs === 0) return { cause: 'no-settle' };
  const { implied, derived } = livenessChecks(topology);
  if (setting.sets('implied') && [...implied, ...derived].includes(name)) return { cause: 'list', field: 'implied' };
  return listOmission('eventually', setting);
}

function listOmission(field: 'always' | 'eventually', { sets }: Setting): Omission | undefined {
  if (sets(field)) return { cause: 'list', field };
  return sets('violated') ? { cause: 'violated' } : undefined;
}

function withDefaultOptions(topology: Topology, namesOf: (topology: Topology) => readonly string[]): readonly string[] {
  try {
    return namesOf({ ...topology, options: defaultOptions(topology) });
  } catch (error) {
    // A user's protocol need not accept options that the scenario does not use.
    if (error instanceof DefinitionError) return [];
    throw error;
  }
}

function defaultOptions({ protocol, options }: Topology): Topology['options'] {
  // An option without a default may be required, so it keeps its value.
  const defaults = Object.entries(protocol.options).filter(([, leaf]) => leaf.default !== null);
  return { ...options, ...Object.fromEntries(defaults.map(([name, leaf]) => [name, defaultOf(leaf)])) };
}
