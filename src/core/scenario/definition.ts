import { nearest } from '../base/text/nearest.ts';
import { findLiveness, livenessOf, livenessProperties } from '../checkers/liveness/registry.ts';
import { metricsIn } from '../metrics/metric.ts';
import { clashingOptionsOf, isBuiltInBug } from '../protocol/built-in.ts';
import { describe, isCount, isRecord, type Rule, rules } from '../protocol/check-rules.ts';
import { unknownFieldsOf } from '../protocol/check-source.ts';
import type { ProtocolDefinition } from '../protocol/definition.ts';
import type { Capacity } from '../sim/node-plan.ts';
import { answerOf, DefinitionError, namesFrom } from './answers.ts';
import { findWorkload, type Registry } from './registry.ts';
import type { Scenario } from './scenario.ts';
import type { Reading } from './sections/topology.ts';
import { didYouMean } from './text/problem.ts';
import { type Tree, textOf, valueAt } from './text/tree.ts';

/** A problem in a protocol definition. A problem that does not affect the current scenario is only a warning. */
export interface DefinitionProblem {
  /** The message starts with the field name and has no final period: `survives: unknown fault 'crahs'`. */
  readonly text: string;
  readonly isError: boolean;
}

const error = (text: string): DefinitionProblem => ({ text, isError: true });
const warning = (text: string): DefinitionProblem => ({ text, isError: false });

/**
 * Checks a custom protocol definition for problems that `defineProtocol` cannot detect, such as unknown names. These
 * checks need a scenario, because the scenario's options determine what the definition's functions return and whether a
 * problem matters.
 */
export function checkDefinition(
  scenario: Scenario,
  { protocol: use, expect }: { readonly protocol: Tree | null; readonly expect: Tree | null },
  reading: Reading,
): void {
  const { registry } = reading;
  const { protocol } = scenario;
  if (protocol !== registry.custom) return;
  const problems = [
    // A spread such as `{ ...raft, nodes: 5 }` bypasses `defineProtocol`.
    ...unknownFieldsOf(protocol).map(({ problem }) => error(problem)),
    ...fixedNames(protocol, registry),
    ...namesGivenTwice(protocol),
    ...clashingOptions(protocol),
    ...workloadsOf(protocol, registry),
    ...metricsGivenTwice(protocol, registry),
    ...measuredParts(protocol),
    ...nodeCounts(scenario),
    ...safetyPromises(scenario, expect, registry),
    ...livenessPromises(scenario, registry),
    ...otherAnswers(scenario, registry),
  ];
  for (const problem of problems) reportError(problem, use, reading);
  if (use !== null) noteInexactMath(use, reading);
}

/** The verdict is still right on this machine, so `--deny-warnings` does not fail it. */
function noteInexactMath({ span }: Tree, { problems, registry }: Reading): void {
  const uses = registry.customFile?.inexactMath ?? [];
  if (uses.length === 0) return;
  const message = `the protocol uses ${uses.join(', ')}, so a seed may give another run on another processor or version of Node`;
  problems.warning(span, message, {
    suggestion: "Import exactMath from 'splitbrain', and use its pow, exp, log, sin and cos.",
    isNote: true,
  });
}

/** Reports a problem at the position of the protocol file's name in the scenario. */
export function reportError({ text, isError }: DefinitionProblem, protocol: Tree | null, { problems }: Reading): void {
  const use = protocol?.kind === 'map' ? valueAt(protocol, 'use') : protocol;
  if (use !== null) problems[isError ? 'error' : 'warning'](use.span, `${textOf(use)}: ${text}`);
}

/** `names` may contain values of any type, because protocol files may not be type-checked. */
function unknownNames(
  where: string,
  kind: string,
  names: readonly unknown[],
  known: readonly string[],
): readonly string[] {
  return names
    .filter((name) => !known.includes(name as string))
    .map((name) => {
      const advice = didYouMean(nearest(String(name), known)) ?? `Known: ${known.join(', ') || 'none'}`;
      return `${where}: unknown ${kind} ${describe(name)}. ${advice}`;
    });
}

function safetyNamesOf({ properties }: ProtocolDefinition, registry: Registry): readonly string[] {
  return [...properties.map(({ name }) => name), ...registry.properties];
}

function livenessNamesOf(protocol: ProtocolDefinition): readonly string[] {
  return livenessOf(protocol).map(({ name }) => name);
}

/**
 * For backward compatibility, the first three checks are errors for protocol files but warnings for library callers.
 */
function fixedNames(protocol: ProtocolDefinition, registry: Registry): readonly DefinitionProblem[] {
  const { survives, cooperates, workloads, bugs } = protocol;
  const { customFile } = registry;
  const refused = customFile === undefined ? warning : error;
  const faults = registry.faults.map(({ verb }) => verb);
  const ready = registry.workloads.map(({ name }) => name);
  const checkable = [...safetyNamesOf(protocol, registry), ...livenessNamesOf(protocol)];
  const ownBugs = bugs.filter((bug) => !isBuiltInBug(bug));
  return [
    ...unknownNames('survives', 'fault', survives, faults).map(refused),
    ...unknownNames('nemesisFaults', 'fault', protocol.nemesisFaults ?? [], faults).map(refused),
    ...unknownNames('workloads', 'workload', workloads, ready).map(refused),
    ...bugs.flatMap(({ name, caughtBy }) =>
      unknownNames(`bug ${name}`, 'property', [caughtBy], checkable).map(refused),
    ),
    ...unknownNames('cooperates', 'fault', cooperates, faults).map(warning),
    ...ownBugs.flatMap(({ name, shownBy }) =>
      shownBy === undefined || customFile === undefined
        ? []
        : unknownNames(`bug ${name}, shownBy`, 'scenario', [shownBy], customFile.scenarios).map(warning),
    ),
  ];
}

/**
 * Reports duplicate names. A lookup by name returns only the first match, and the protocol's own definitions take
 * precedence over built-in ones.
 */
function namesGivenTwice(protocol: ProtocolDefinition): readonly DefinitionProblem[] {
  const properties = protocol.properties.map(({ name }) => name);
  const bugs = protocol.bugs.map(({ name }) => name);
  const monitors = Object.keys(protocol.monitors ?? {});
  const advice = 'Remove or rename one of them';
  const twice = Object.entries({ properties, bugs, workloads: protocol.workloads }).flatMap(([field, names]) => {
    const again = new Set(names.filter((name, index) => names.indexOf(name) < index));
    return [...again].map((name) => `${field}: '${name}' is listed twice, and only the first is used. ${advice}`);
  });
  const builtIn = monitors.filter((name) => livenessProperties.some((property) => property.name === name));
  const both = monitors.filter((name) => properties.includes(name));
  return [
    ...twice,
    ...both.map((name) => `monitors: '${name}' is also listed in 'properties'. ${advice}`),
    ...builtIn.map((name) => `monitors: '${name}' replaces the built-in property. Rename it to use both`),
  ].map(warning);
}

/**
 * Checks the protocol's workloads. A custom workload would be shadowed by a built-in workload with the same name, and
 * an unknown property would never be checked.
 */
function workloadsOf(protocol: ProtocolDefinition, registry: Registry): readonly DefinitionProblem[] {
  return (protocol.ownWorkloads ?? []).flatMap((own) => [
    ...(findWorkload(registry, own.name) === own
      ? []
      : [error(`workloads: '${own.name}' is the name of a built-in workload. Choose a different name`)]),
    ...unknownNames(`workload ${own.name}`, 'property', own.properties, safetyNamesOf(protocol, registry)).map(error),
  ]);
}

function clashingOptions(protocol: ProtocolDefinition): readonly DefinitionProblem[] {
  return clashingOptionsOf(protocol).map((name) =>
    error(
      `options: the built-in node that this protocol extends already has an option '${name}'. Choose a different name. ` +
        `To change the built-in option, copy its declaration, as in ${name}: { ...builtIn.options.${name}, default: … }`,
    ),
  );
}

/** Reports duplicate metric names, because the samples of the two metrics would be merged. */
function metricsGivenTwice({ metrics = [] }: ProtocolDefinition, registry: Registry): readonly DefinitionProblem[] {
  const own = metricsIn(metrics).map(({ name }) => name);
  const common = registry.metrics.map(({ name }) => name);
  const known = [...common, ...own];
  const twice = own.filter((name, index) => known.indexOf(name) < known.length - own.length + index);
  return twice.map((name) => error(`metrics: a metric named '${name}' already exists. Choose a different name`));
}

/**
 * Checks the definition fields that metrics depend on. A missing or misspelled field only prevents a measurement, so it
 * is reported as a warning. The exception is `ballots.messages`, which is required to count ballots.
 */
function measuredParts(protocol: ProtocolDefinition): readonly DefinitionProblem[] {
  const { ballots, elections, transactions, heldRoles, roles = {} } = protocol;
  const problemsWith = (field: string, value: unknown, rule: Rule) => {
    const problems: string[] = [];
    if (value !== undefined) rule(value, field, (problem) => problems.push(problem));
    return problems;
  };
  const missing = [
    ...problemsWith('ballots', ballots, rules.ballots).map(Array.isArray(ballots?.messages) ? warning : error),
    ...problemsWith('elections', elections, rules.elections).map(warning),
    ...problemsWith('transactions', transactions, rules.transactions).map(warning),
  ];
  if (missing.length > 0) return missing;
  const announced = elections === undefined ? [] : [elections.announcement.type];
  const messages = Object.entries({
    'ballots.messages': ballots?.messages ?? [],
    'elections.announcement.type': announced,
    'elections.handover': elections?.handover === undefined ? [] : [elections.handover],
    'transactions.messages': transactions?.messages ?? [],
    'transactions.acknowledgements': transactions?.acknowledgements ?? [],
  });
  const entered = [...heldRoles, ...Object.keys(roles)];
  return [
    ...messages.flatMap(([field, names]) => unknownNames(field, 'message', names, Object.keys(protocol.receives))),
    ...unknownNames('ballots.role', 'role', ballots === undefined ? [] : [ballots.role], entered),
    ...unknownNames('elections.candidate', 'role', elections === undefined ? [] : [elections.candidate], entered),
  ].map(warning);
}

function nodeCounts({ nodes, protocol }: Scenario): readonly DefinitionProblem[] {
  if (nodes.length > 0) return [];
  const counts = Object.keys(protocol.roles ?? {}).map((role) => `${role}: 0`);
  const example = `'${protocol.countedRole}: 1', or 'nodes: 3' in the scenario`;
  return [error(`roles: { ${counts.join(', ')} } creates no nodes; expected at least one, such as ${example}`)];
}

/**
 * Reports the names in `promises()` that are not known safety properties. They are normally warnings. They are errors
 * if the scenario is left with nothing to check, because it could then never fail.
 */
function safetyPromises(
  { protocol, options, expect }: Scenario,
  given: Tree | null,
  registry: Registry,
): readonly DefinitionProblem[] {
  const { problems, names } = answered('promises', () => protocol.promises?.(options));
  const always = given?.kind === 'map' ? valueAt(given, 'always') : null;
  const checks = [expect.always, expect.eventually, expect.sometimes, expect.never, expect.violated, expect.metrics];
  const isWorthless = always?.kind !== 'list' && checks.every(({ length }) => length === 0);
  const unknown = unknownNames('promises()', 'property', names, safetyNamesOf(protocol, registry));
  return [...problems, ...unknown.map(isWorthless ? error : warning)];
}

/** A liveness property that cannot be checked would abort every run that expects it. */
function livenessPromises(
  { protocol, options, expect }: Scenario,
  { customFile }: Registry,
): readonly DefinitionProblem[] {
  const { problems, names } = answered('promisesEventually', () => protocol.promisesEventually?.(options));
  const expected = expect.eventually.filter(({ position }) => position === null).map(({ property }) => property);
  const check = (field: string, name: string, isRefused: boolean) => {
    const why = findLiveness(name, protocol)?.whyNotJudged?.(protocol) ?? null;
    return [
      ...unknownNames(field, 'liveness property', [name], livenessNamesOf(protocol)).map(
        isRefused || expected.includes(name) ? error : warning,
      ),
      ...(why === null ? [] : [`${field}: '${name}' cannot be checked: ${why}`]).map(
        expected.includes(name) ? error : warning,
      ),
    ];
  };
  return [
    ...problems,
    ...protocol.liveness.flatMap((name) => check('liveness', name, customFile !== undefined)),
    ...names.flatMap((name) => check('promisesEventually()', name, false)),
  ];
}

function otherAnswers({ protocol, options, nodes }: Scenario, registry: Registry): readonly DefinitionProblem[] {
  const faults = registry.faults.map(({ verb }) => verb);
  const survived = answered('survivesToo', () => protocol.survivesToo?.(options));
  // Every run calls `plays` for each node that has no fixed role.
  const played = nodes.flatMap(({ role }, index) =>
    role === null ? answered('plays', () => protocol.plays?.(options, index), error).problems : [],
  );
  return [
    ...capacityProblems(protocol, options),
    ...neededAnswers(protocol, nodes.length),
    ...survived.problems,
    ...unknownNames('survivesToo()', 'fault', survived.names, faults).map(warning),
    ...played,
  ];
}

/**
 * Checks the capacity that the protocol declares. An invalid capacity is an error, because every run applies it to each
 * node.
 */
function capacityProblems(
  { capacity }: ProtocolDefinition,
  options: Scenario['options'],
): readonly DefinitionProblem[] {
  if (capacity === undefined) return [];
  const expected = '{ workers: 4, queue: 50 }, with integer values and at least one worker';
  try {
    const answer: unknown = answerOf('capacity', () => capacity(options));
    const { workers = 1, queue = 0 } = (isRecord(answer) ? answer : { workers: 0 }) as Capacity;
    const isRight = [workers - 1, queue].every((count) => count === Number.POSITIVE_INFINITY || isCount(count));
    return isRight ? [] : [error(`capacity() returned ${JSON.stringify(answer)}; expected ${expected}`)];
  } catch (failure) {
    if (failure instanceof DefinitionError) return [error(failure.message)];
    throw failure;
  }
}

/** A client that needs more replies than there are servers would wait forever. */
function neededAnswers({ replyQuorum }: ProtocolDefinition, servers: number): readonly DefinitionProblem[] {
  if (replyQuorum === undefined) return [];
  try {
    const answer: unknown = answerOf('replyQuorum', () => replyQuorum(servers));
    if (isCount(answer) && (answer as number) >= 1 && (answer as number) <= servers) return [];
    return [
      error(`replyQuorum(${servers}) returned ${describe(answer)}; expected a whole number from 1 to ${servers}`),
    ];
  } catch (failure) {
    if (failure instanceof DefinitionError) return [error(failure.message)];
    throw failure;
  }
}

interface Answered {
  readonly names: readonly string[];
  readonly problems: readonly DefinitionProblem[];
}

/**
 * Calls a definition function whose result may be invalid. If the scenario depended on that result, it would already
 * have been rejected.
 */
function answered(field: string, ask: () => unknown, failed = warning): Answered {
  try {
    const answer = answerOf(field, ask);
    const names = namesFrom(field, () => answer) ?? [];
    const advice = `${field}() returned ${describe(answer)}; expected a list: [${describe(answer)}]`;
    return { names, problems: typeof answer === 'string' ? [warning(advice)] : [] };
  } catch (failure) {
    if (failure instanceof DefinitionError) return { names: [], problems: [failed(failure.message)] };
    throw failure;
  }
}
