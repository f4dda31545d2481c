import { isAssertion } from '../../base/text/names.ts';
import { appliesByDefault, isBuiltIn } from '../../checkers/property.ts';
import { genericProperties } from '../../checkers/registry.ts';
import { faultOf } from '../../faults/traits.ts';
import { worldMarks } from '../../faults/world-marks.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { namesFrom } from '../answers.ts';
import { EXPECT_FIELDS } from '../fields/table.ts';
import type { EventuallyExpectation, Expectations, Scenario } from '../scenario.ts';
import { positionOf } from '../text/problem.ts';
import { asList, asMap, readSection, unknownName } from '../text/section.ts';
import { described, type Span, type Tree, textOf } from '../text/tree.ts';
import { unusedProperties, usualChecks } from '../usual-checks.ts';
import { livenessNames, readEventually, readImplied, usualExpectation } from './eventually.ts';
import { readMayStop } from './may-stop.ts';
import { readMetrics } from './metric-bounds.ts';
import { splitNever } from './never.ts';
import type { Reading, Topology } from './topology.ts';

interface Named {
  readonly name: string;
  readonly span: Span | null;
}

/** Reads the field `expect`. Each key has its own default. */
export function readExpectations(
  tree: Tree | null,
  topology: Topology | null,
  setting: Pick<Scenario, 'run' | 'faults' | 'nemesis' | 'nodeOptions'> & { readonly isInModel: boolean },
  reading: Reading,
): Expectations {
  const { run, faults, nemesis } = setting;
  const { problems } = reading;
  const given = readSection(asMap(tree, 'expect', problems), EXPECT_FIELDS, 'expect', problems);
  const owed = [...faults, ...(nemesis?.entries ?? [])].flatMap(
    (entry) => faultOf(entry).judgedBy?.(entry.modifiers) ?? [],
  );
  const judged = topology === null ? null : [...new Set([...checkedNames(topology, reading), ...owed])];
  const safety = judged === null ? null : [...new Set([...judged, ...reading.registry.properties])];
  const violable = judged === null ? null : [...new Set([...judged, ...livenessNames(topology)])];
  const violated = readNames(given.violated, 'violated', 'property', violable, reading);
  const promised = topology === null ? [] : promisedNames(topology, reading);
  const circumstances = { run, faults, isControl: given.violated !== null };
  const expectsUnsafe = violated.some(({ name }) => !livenessNames(topology).includes(name));
  // A protocol that may stop under the faults that it tolerates must still be safe.
  const dropsSafety = circumstances.isControl && (expectsUnsafe || !setting.isInModel);
  const asked = readAlways(given.always, dropsSafety, promised, safety, topology, reading);
  const isNamed = (name: string) => [...asked, ...violated].some((other) => other.name === name);
  const always = [
    ...asked,
    ...[...new Set(owed)].filter((name) => !isNamed(name)).map((name) => ({ name, span: null })),
  ];
  const asksAll = given.always?.kind === 'scalar' && given.always.text === 'all';
  if (
    asksAll &&
    topology?.protocol.promises !== undefined &&
    promised.length === 0 &&
    safetyNames(topology).length > 0
  ) {
    problems.warning(
      given.always!.span,
      "'all' checks nothing, because the protocol has no guarantees with these options",
    );
  }
  for (const { name, span } of violated) {
    if (!always.some((other) => other.name === name) || given.always === null) continue;
    problems.error(span!, `'${name}' is expected both to hold and to be violated`, {
      expected: "it in either 'always' or 'violated'",
    });
  }
  // A protocol may list a property of the client history. Such a property holds trivially if there are no clients.
  const lacksHistory = (name: string) =>
    topology?.hasHistory === false &&
    given.always !== null &&
    (given.always.kind === 'list' ? given.always.items : [given.always]).some((item) => textOf(item) === name) &&
    reading.registry.workloads.some(({ properties }) => properties.includes(name));
  const isJudged = ({ name }: Named) => judged === null || (judged.includes(name) && !lacksHistory(name));
  for (const each of always.filter((property) => !isJudged(property))) {
    const ofHistory = reading.registry.workloads.some(({ properties }) => properties.includes(each.name));
    const setting = !ofHistory ? '' : !topology!.hasHistory ? ' without clients' : ' with this workload';
    problems.warning(each.span!, `'${each.name}' cannot be checked for ${topology!.protocol.name}${setting}`, {
      check: each.name,
    });
  }
  // The coverage marks of an external program are not known in advance.
  const marks =
    topology === null ||
    capabilitiesOf(topology.protocol).runsExecutables ||
    (!capabilitiesOf(topology.protocol).isDeclared && Object.keys(topology.protocol.marks).length === 0)
      ? null
      : [...Object.keys(topology.protocol.marks), ...Object.keys(worldMarks)];
  const sometimes = readNames(given.sometimes, 'sometimes', 'mark', marks, reading);
  const forbidden = splitNever(given.never, problems);
  const never = readNames(forbidden.marks, 'never', 'mark', marks, reading);
  for (const { name, span } of never) {
    if (sometimes.some((other) => other.name === name)) {
      problems.error(span!, `'${name}' is listed in both 'sometimes' and 'never'`);
    }
  }
  const known = readNames(given.known, 'known', 'finding', null, reading);
  for (const { name, span } of known) {
    // Numbers are ignored, so a text without a word would match almost every failure.
    if (!/\p{L}{2}/u.test(name))
      problems.error(span!, `'${name}' does not identify a finding`, { expected: 'words from its message' });
  }
  const mayStop = readMayStop(given.mayStop, topology, problems);
  const safetyOf = (each: Topology) => promisedNames(each, reading);
  const usual =
    topology === null ? [] : usualChecks(topology, { run, faults, safetyOf, sets: (key) => given[key] !== null });
  const usesDefaults = given.always === null ? !dropsSafety : asksAll || splitList(given.always)[0] !== null;
  const turnedOff = usual
    .filter(({ kind, omittedBy }) => usesDefaults && kind === 'safety' && omittedBy?.cause === 'options')
    .map(({ name }) => name)
    .filter((name) => !isNamed(name));
  const eventually = withControls(
    readEventually(given.eventually, topology, circumstances, reading),
    violated,
    topology,
  );
  const implied = readImplied(given, eventually, topology, circumstances, reading);
  const { calmLatency, calmSync } = given;
  return {
    ...(always.length === 0 && [given.always, given.eventually].some(isEmptyList) && { isUnchecked: true }),
    ...(turnedOff.length > 0 && { turnedOff }),
    always: always.map((property) => ({ ...asProperty(property), isJudged: isJudged(property) })),
    ...(given.always !== null && usesDefaults && { listsAll: true }),
    eventually,
    ...(implied.length > 0 && { implied }),
    ...(calmLatency && { calmLatency }),
    ...(calmSync && { calmSync }),
    ...(given.leastWait > 0 && { leastWaitUs: given.leastWait }),
    usual,
    unused: topology === null ? [] : unusedProperties(topology, setting),
    ...(mayStop !== null && { mayStop }),
    sometimes: sometimes.map(asMark),
    never: never.map((named) => {
      const scope = forbidden.scopes.get(named.name);
      return { ...asMark(named), ...(scope && { scope }) };
    }),
    violated: violated.map(asProperty),
    ...(known.length > 0 && {
      known: known.map(({ name, span }) => ({ text: name, position: positionOf(span!) })),
    }),
    metrics: readMetrics(given.metrics, topology, run, reading),
    outageThresholdUs: given.outageThreshold,
  };
}

function isEmptyList(tree: Tree | null): boolean {
  return tree?.kind === 'list' && tree.items.length === 0;
}

/** Adds a default time bound for each liveness property that is listed in `violated` but not in `eventually`. */
function withControls(
  eventually: readonly EventuallyExpectation[],
  violated: readonly Named[],
  topology: Topology | null,
): readonly EventuallyExpectation[] {
  const liveness = livenessNames(topology);
  const missing = violated.filter(({ name }) => {
    return liveness.includes(name) && !eventually.some(({ property }) => property === name);
  });
  return [...eventually, ...missing.map(({ name, span }) => usualExpectation(name, topology, span))];
}

/** Returns the safety properties of the protocol and its workload. */
function safetyNames({ protocol, workload, hasHistory }: Topology): readonly string[] {
  const history = hasHistory ? (workload?.properties ?? []) : [];
  return [...new Set([...protocol.properties.map(({ name }) => name), ...history])];
}

/**
 * Returns the properties that can be checked. A protocol file may use any generic property, because its guarantees are
 * unknown.
 */
function checkedNames(topology: Topology, { registry }: Reading): readonly string[] {
  const optional = topology.hasHistory ? (topology.workload?.optionalProperties ?? []) : [];
  const names = [...new Set([...safetyNames(topology), ...optional])];
  return topology.protocol === registry.custom ? [...new Set([...names, ...registry.properties])] : names;
}

/** Returns the safety properties that the protocol guarantees with these options. */
function promisedNames(topology: Topology, { registry }: Reading): readonly string[] {
  const promised = namesFrom('promises', () => topology.protocol.promises?.(topology.options));
  // A built-in protocol's assertions do not apply to other node classes, including subclasses.
  const inherited = registry.protocols
    .filter(({ node }) => node !== topology.protocol.node)
    .flatMap(({ properties }) => properties)
    .filter(
      (property) =>
        topology.protocol === registry.custom &&
        isAssertion(property.name) &&
        topology.protocol.properties.includes(property),
    )
    .map(({ name }) => name);
  const { properties, observes } = topology.protocol;
  const unreported = properties.filter((each) => !appliesByDefault(each, observes)).map(({ name }) => name);
  const excluded = [...inherited, ...unreported];
  return safetyNames(topology).filter((name) => (promised?.includes(name) ?? true) && !excluded.includes(name));
}

/**
 * Returns true if `always: all` makes the result inconclusive when this property has nothing to check. The properties
 * of a built-in protocol are exempt, because some of them cover features that a scenario need not use.
 */
function isRequiredByAll(name: string, { protocol }: Topology, { registry }: Reading): boolean {
  if (protocol.checkedIfReported?.includes(name)) return false;
  const property = protocol.properties.find((each) => each.name === name);
  if (property === undefined || !isBuiltIn(property) || property.needs !== undefined) return true;
  return genericProperties.includes(property) && !registry.protocols.includes(protocol);
}

/**
 * Reads `expect.always`. The value `all` selects every guaranteed property. That value is the default unless the
 * scenario expects a violation.
 */
function readAlways(
  tree: Tree | null,
  dropsSafety: boolean,
  promised: readonly string[],
  known: readonly string[] | null,
  topology: Topology | null,
  reading: Reading,
): readonly Named[] {
  // A null span means that the scenario does not require the property explicitly. If such a property has nothing to
  // check, its verdict is `not-judged` instead of `inconclusive`.
  const all = (span: Span | null, named: readonly Named[] = []): readonly Named[] =>
    promised.map((name) => {
      if (topology === null || isRequiredByAll(name, topology, reading)) return { name, span };
      return named.find((each) => each.name === name) ?? { name, span: null };
    });
  if (tree === null) return dropsSafety ? [] : all(null);
  if (tree.kind === 'scalar' && tree.text === 'all') return all(tree.span);
  const [whole, others] = splitList(tree);
  const named = readNames(others, 'always', 'property', known, reading, livenessNames(topology));
  return whole === null ? named : [...all(whole, named), ...named.filter(({ name }) => !promised.includes(name))];
}

/** Returns the position of `all` in a list, and the list without it. */
function splitList(tree: Tree): readonly [Span | null, Tree] {
  const isAll = (item: Tree) => item.kind === 'scalar' && item.text === 'all';
  const whole = tree.kind === 'list' ? tree.items.find(isAll) : undefined;
  if (tree.kind !== 'list' || whole === undefined) return [null, tree];
  return [whole.span, { ...tree, items: tree.items.filter((item) => !isAll(item)) }];
}

function readNames(
  tree: Tree | null,
  field: string,
  kind: string,
  known: readonly string[] | null,
  { problems }: Reading,
  liveness: readonly string[] = [],
): readonly Named[] {
  const names = new Map<string, Named>();
  for (const item of asList(tree, field, problems)) {
    if (item.kind !== 'scalar' || typeof item.value !== 'string') {
      problems.error(item.span, `${described(item)} is not a ${kind}`, { expected: `the name of a ${kind}` });
    } else if (known !== null && !known.includes(item.text)) {
      if (field === 'always' && liveness.includes(item.text)) {
        const text = `{ ${item.text}: true, within: 1s, after: settle }`;
        const edits = [
          { kind: 'remove', at: item.span.start },
          { kind: 'set', path: ['expect', 'eventually', '-'], text },
        ] as const;
        problems.error(item.span, `'${item.text}' is a liveness property, not a safety property`, {
          fixes: [{ edits, words: `'eventually: [${text}]'`, isGuess: true }],
          suggestion: "List it under 'eventually'.",
        });
      } else unknownName(kind, item.text, item.span, known, problems);
    } else if (names.has(item.text)) {
      problems.error(item.span, `'${item.text}' is listed twice`);
    } else {
      names.set(item.text, { name: item.text, span: item.span });
    }
  }
  return [...names.values()];
}

function asProperty({ name, span }: Named): Expectations['violated'][number] {
  return { property: name, position: span === null ? null : positionOf(span) };
}

function asMark({ name, span }: Named): Expectations['sometimes'][number] {
  return { mark: name, position: span === null ? null : positionOf(span) };
}
