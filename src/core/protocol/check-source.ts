import { nearest } from '../base/text/nearest.ts';
import { synonymOf } from '../options/synonyms.ts';
import { checkHandlers } from './check-handlers.ts';
import { checkOptions } from './check-options.ts';
import { describe, isClass, isRecord, type Report, type Rule, rules } from './check-rules.ts';
import type { ProtocolDefinition } from './definition.ts';

/** Thrown by `defineProtocol` for an invalid definition. The error lists every problem that was found. */
export class ProtocolSourceError extends TypeError {
  /** One sentence per problem, without a final period. */
  readonly problems: readonly string[];

  constructor(name: string, problems: readonly string[]) {
    super(`the definition of ${name} is invalid:${problems.map((problem) => `\n  - ${problem}`).join('')}`);
    this.name = 'ProtocolSourceError';
    this.problems = problems;
  }
}

/** The validation rule for each field of a definition. */
const fields: Readonly<Record<keyof ProtocolDefinition, Rule>> = {
  name: rules.name,
  about: rules.text,
  source: rules.optional(rules.text),
  node: rules.node,
  roles: rules.optional(rules.counts),
  countedRole: rules.optional(rules.text),
  singleRoles: rules.optional(rules.names),
  scalableRoles: rules.optional(rules.names),
  appointingRole: rules.optional(rules.text),
  notFuzzed: rules.optional(rules.names),
  services: rules.optional(rules.classes),
  entryRole: rules.optional(rules.text),
  nodes: rules.count,
  heldRoles: rules.optional(rules.someNames),
  standingRoles: rules.optional(rules.callable),
  plays: rules.optional(rules.callable),
  leaderRole: rules.optional(rules.textOrNull),
  options: rules.optional(rules.record),
  receives: rules.trueByName,
  timers: rules.trueByName,
  marks: rules.optional(rules.textByName),
  capacity: rules.optional(rules.callable),
  links: rules.optional(rules.links),
  disk: rules.optional(rules.names),
  properties: rules.optional(rules.properties),
  metrics: rules.optional(rules.metrics),
  promises: rules.optional(rules.callable),
  checkedIfReported: rules.optional(rules.names),
  liveness: rules.optional(rules.liveness),
  promisesEventually: rules.optional(rules.callable),
  warnings: rules.optional(rules.callable),
  optionNotes: rules.optional(rules.callable),
  ineffectiveOptions: rules.optional(rules.callable),
  monitors: rules.optional(rules.monitors),
  survives: rules.optional(rules.names),
  nemesisFaults: rules.optional(rules.names),
  omitsSurvives: rules.optional(rules.flag),
  observes: rules.optional(rules.names),
  survivesToo: rules.optional(rules.callable),
  driftBound: rules.optional(rules.callable),
  lies: rules.optional(rules.callables),
  tolerates: rules.optional(rules.callable),
  timing: rules.optional(rules.record),
  stopsWithoutReplica: rules.optional(rules.callable),
  responseQuorum: rules.optional(rules.callable),
  leastCluster: rules.optional(rules.record),
  progressDespite: rules.optional(rules.callable),
  cooperates: rules.optional(rules.names),
  membershipChanges: rules.optional(rules.names),
  copies: rules.optional(rules.callable),
  viewOf: rules.optional(rules.callable),
  bugs: rules.optional(rules.bugs),
  workloads: rules.optional(rules.workloads),
  unsupportedOperations: rules.optional(rules.names),
  ownWorkloads: rules.optional(rules.ownWorkloads),
  convergesOn: rules.optional(rules.callable),
  acceptedMap: rules.optional(rules.text),
  losses: rules.optional(rules.callable),
  replyQuorum: rules.optional(rules.callable),
  datesRequests: rules.optional(rules.flag),
  replicatedLog: rules.optional(rules.textOrNull),
  nodeFields: rules.optional(rules.names),
  singleLeader: rules.optional(rules.flag),
  isDetector: rules.optional(rules.flag),
  runsPrograms: rules.optional(rules.flag),
  goBuild: rules.optional(rules.text),
  confinesPrograms: rules.optional(rules.callable),
  clientBodies: rules.optional(rules.callable),
  blocksInSyncs: rules.optional(rules.flag),
  asyncPrograms: rules.optional(rules.record),
  keepsRealTime: rules.optional(rules.callable),
  retractsSuspicions: rules.optional(rules.flag),
  isHeartbeat: rules.optional(rules.callable),
  exploredTimers: rules.optional(rules.firings),
  needsTime: rules.optional(rules.callable),
  suspectsWithinUs: rules.optional(rules.callable),
  period: rules.optional(rules.callable),
  declaresDeaths: rules.optional(rules.flag),
  ticksFromElection: rules.optional(rules.flag),
  followsClock: rules.optional(rules.flag),
  recoversWithinUs: rules.optional(rules.callable),
  slowestRecoveryUs: rules.optional(rules.callable),
  waitsWithoutFaults: rules.optional(rules.flag),
  isForming: rules.optional(rules.callable),
  idleMessages: rules.optional(rules.callable),
  examples: rules.optional(rules.record),
  picture: rules.optional(rules.picture),
  // These three fields are used only for metrics. Their contents are checked in core/scenario/definition.ts.
  ballots: rules.optional(rules.record),
  elections: rules.optional(rules.record),
  transactions: rules.optional(rules.record),
};

/**
 * Validates a protocol definition at run time, for authors who do not use TypeScript.
 *
 * @throws ProtocolSourceError with every problem found
 */
export function checkSource(source: unknown): void {
  if (!isRecord(source)) {
    const expected = 'expected an object: defineProtocol({ name, about, nodes, node, receives, timers })';
    throw new ProtocolSourceError('a protocol', [`${describe(source)} is not a protocol definition; ${expected}`]);
  }
  const problems: string[] = [];
  const report: Report = (problem) => problems.push(problem);
  const isRight = checkFields(source, report);
  if (isRight('node')) {
    if (['roles', 'countedRole', 'singleRoles', 'scalableRoles', 'heldRoles', 'leaderRole'].every(isRight))
      checkRoles(source, report);
    if (['receives', 'timers'].every(isRight)) checkHandlers(source, report);
  }
  if (isRight('options')) {
    const servesClients = Array.isArray(source.workloads) && source.workloads.length > 0;
    checkOptions(source.options ?? {}, servesClients, report);
  }
  const { name } = source;
  if (problems.length > 0)
    throw new ProtocolSourceError(typeof name === 'string' ? `'${name}'` : 'a protocol', problems);
}

interface UnknownField {
  /** One sentence, without a final period. */
  readonly problem: string;
  readonly meant: string | null;
}

/** Returns the keys of a definition that are not fields, each with the field that its author probably meant. */
export function unknownFieldsOf(definition: object): readonly UnknownField[] {
  const known = Object.keys(fields);
  const unknown = Object.keys(definition).filter((key) => !Object.hasOwn(fields, key));
  return unknown.map((key) => {
    const meant = synonymOf(key, known) ?? nearest(key, known);
    const advice = meant === null ? `; the fields are ${known.join(', ')}` : `. Did you mean '${meant}'?`;
    return { problem: `unknown field '${key}'${advice}`, meant };
  });
}

/** Checks each field separately and returns a function that reports whether a field is valid. */
function checkFields(source: Readonly<Record<string, unknown>>, report: Report): (field: string) => boolean {
  // Report a misspelled field once, instead of as both unknown and missing.
  const wrong = new Set<string>();
  for (const { problem, meant } of unknownFieldsOf(source)) {
    if (meant !== null) wrong.add(meant);
    report(problem);
  }
  for (const [name, rule] of Object.entries(fields)) {
    if (wrong.has(name)) continue;
    rule(source[name], name, (problem) => {
      wrong.add(name);
      report(problem);
    });
  }
  return (field) => !wrong.has(field);
}

/** Checks that each fixed role has a class and a count, and that `countedRole` is one of them. */
function checkRoles(source: Readonly<Record<string, unknown>>, report: Report): void {
  const { node, roles, countedRole, singleRoles, scalableRoles, leaderRole, heldRoles } = source;
  const fixed = isRecord(roles) ? Object.keys(roles) : [];
  if (!isClass(node)) {
    const classes = Object.keys(node as object);
    const example = `roles: { ${classes.map((role) => `${role}: 1`).join(', ')} }`;
    if (fixed.length === 0)
      report(`'node' has a class for each role, so 'roles' must give the number of nodes per role, as in ${example}`);
    else compareRoles(fixed, classes, report);
    if (countedRole === undefined) {
      report(
        `'countedRole' is missing; expected the role that a scenario's \`nodes: 3\` counts: ` +
          `one of ${classes.join(', ')}`,
      );
    }
  }
  if (typeof countedRole === 'string' && !fixed.includes(countedRole)) {
    report(unknownName(`'countedRole' is '${countedRole}', which is not in 'roles'`, countedRole, fixed));
  }
  for (const [field, listed] of Object.entries({ singleRoles, scalableRoles })) {
    for (const role of (listed as readonly string[] | undefined) ?? []) {
      if (!fixed.includes(role)) report(unknownName(`'${field}' has '${role}', which is not in 'roles'`, role, fixed));
    }
  }
  const held = [...fixed, ...((heldRoles as readonly string[] | undefined) ?? ['node'])];
  if (typeof leaderRole === 'string' && !held.includes(leaderRole)) {
    report(unknownName(`'leaderRole' is '${leaderRole}', which is not in 'heldRoles'`, leaderRole, held));
  }
}

function compareRoles(fixed: readonly string[], classes: readonly string[], report: Report): void {
  for (const role of fixed) {
    if (!classes.includes(role)) report(unknownName(`'node' has no class for the role '${role}'`, role, classes));
  }
  for (const role of classes) {
    if (!fixed.includes(role))
      report(unknownName(`'roles' does not say how many nodes have the role '${role}'`, role, fixed));
  }
}

function unknownName(problem: string, name: string, known: readonly string[]): string {
  const meant = nearest(name, known);
  return meant === null ? problem : `${problem}. Did you mean '${meant}'?`;
}
