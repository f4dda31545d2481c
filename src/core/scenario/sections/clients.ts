import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { type ClientsPlan, finalReadOf, type WorkloadDefinition } from '../../workloads/workload.ts';
import type { ServerPlan } from '../cluster-plan.ts';
import { readLeaf } from '../fields/leaf.ts';
import { CLIENT_FIELDS, KEY_FIELDS, PHASE_FIELDS, RETRY_FIELDS, USUAL_RATE_PER_SECOND } from '../fields/table.ts';
import { onOneLine } from '../fixes/apply.ts';
import { type Fix, replacing, rewriting } from '../fixes/fix.ts';
import { otherPlaces } from '../fixes/misplaced.ts';
import { loaderOf } from '../plugin-loader.ts';
import { findWorkload } from '../registry.ts';
import type { Scenario } from '../scenario.ts';
import { contactedServers } from '../server-classes.ts';
import type { Problems } from '../text/problem.ts';
import { asMap, listed, readSection, unknownName } from '../text/section.ts';
import { described, type MapEntry, type MapTree, type Tree, textOf, valueAt } from '../text/tree.ts';
import { readMaelstromClients } from './maelstrom-clients.ts';
import type { ProtocolChoice, Reading } from './topology.ts';

const MOST_CLIENTS = 1000;
const MOST_KEYS = 1_000_000;

/** Reads the normalised field `clients`. A protocol that serves no clients has none by default. */
export function readClients(
  tree: Tree | null,
  choice: ProtocolChoice | null,
  {
    servers,
    forUs,
    settleUs,
  }: { readonly servers: readonly ServerPlan[] } & Pick<Scenario['run'], 'forUs' | 'settleUs'>,
  reading: Reading,
): ClientsPlan {
  const { problems } = reading;
  const map = asMap(tree, 'clients', problems);
  const given = readSection(map, CLIENT_FIELDS, 'clients', problems, (entry) => [
    ...asMix(entry),
    ...otherPlaces(entry, 'clients'),
  ]);
  const retryMap = asMap(given.retry, 'retry', problems);
  const retry = readSection(retryMap, RETRY_FIELDS, 'retry', problems);
  // External programs may not deduplicate requests, so retries are off by default.
  const asksOnce =
    !capabilitiesOf(choice?.protocol ?? {}).isDeclared && (retryMap === null || valueAt(retryMap, 'attempts') === null);
  const breaker = asMap(retry.breaker, 'breaker', problems);
  const { failures, pause } = readSection(breaker, RETRY_FIELDS.breaker.fields, 'breaker', problems);
  const keys = readKeys(given.keys, reading);
  const from = given.from && choice && readReportingNodes(map!, choice, servers, problems);
  const workload = from !== null && given.workload === null ? null : readWorkload(given.workload, choice, reading);
  const countTree = map === null ? null : valueAt(map, 'count');
  const serves = choice === null || choice.protocol.workloads.length > 0;
  if (countTree !== null && given.count > 0 && !serves) {
    problems.error(countTree.span, `${choice?.protocol.name} does not serve clients`, { expected: '0' });
  }
  checkLimits(
    map === null
      ? []
      : [
          [countTree, MOST_CLIENTS],
          [given.keys?.kind === 'map' ? valueAt(given.keys, 'count') : given.keys, MOST_KEYS],
        ],
    reading,
  );
  const think = map === null ? null : valueAt(map, 'think');
  const isOpen = given.arrivals === 'open';
  if (isOpen && think !== null) {
    problems.warning(think.span, "'think' has no effect with open arrivals, which follow 'rate'", {
      code: 'unused-setting',
    });
  }
  if (given.finalReads && workload !== null) {
    const { span } = valueAt(map!, 'finalReads')!;
    if (finalReadOf(workload) === undefined)
      problems.error(span, `the workload '${workload.name}' has no read-only operation`, { expected: 'false' });
    else if (given.until === 'settle')
      problems.warning(span, "'finalReads' has no effect with 'until: settle'", { code: 'unused-setting' });
  }
  // The default limit is meant for a growing backoff, and does not shorten a steady one.
  const hasLongest = retryMap !== null && valueAt(retryMap, 'longest') !== null;
  const isLimited = hasLongest || retry.growth > 1 || retry.backoff.max <= retry.longest;
  const usualRate = isOpen || given.think === null ? USUAL_RATE_PER_SECOND : null;
  return {
    count: Math.min(countTree === null && !serves ? 0 : given.count, MOST_CLIENTS),
    workload,
    ratePerSecond: given.rate ?? usualRate,
    think: given.think,
    isOpen,
    ...(capabilitiesOf(choice?.protocol ?? {}).runsExecutables && { recordsRejections: true }),
    finaleUs: given.finalReads || workload?.endsWith !== undefined ? forUs : null,
    // Reads that go to replicas and dead servers on purpose would count as outages of the product.
    ...(choice?.systems?.some(({ hasClients }) => hasClients) && { keepsServerInFinale: true }),
    untilUs: given.until === 'settle' ? forUs : null,
    ...readAsked(given.ask, servers, reading),
    ...((map === null || valueAt(map, 'ask') === null) && { hasDefaultAsk: true }),
    ...(isOpen && textOf(given.ask) === 'sticky' && { sharesServer: true }),
    keys: keys.count,
    skew: keys.skew,
    mix: readMix(given.mix, workload, choice, reading),
    ...readPhases(given.phases, forUs, reading),
    timeoutUs: given.timeout,
    hedgeUs: given.hedge,
    retry: {
      attempts: asksOnce ? 1 : retry.attempts,
      backoff: retry.backoff,
      growth: retry.growth,
      longestUs: isLimited ? retry.longest : Number.MAX_SAFE_INTEGER,
      jitter: retry.jitter,
      budget: retry.budget,
      breaker: breaker === null ? null : { failures, pauseUs: pause },
    },
    ...(map !== null && readMaelstromClients(map, workload, { forUs, settleUs }, reading)),
    ...(from !== null && { from, count: from.length, finaleUs: null, untilUs: null }),
  };
}

/** Reads `clients.from`. */
function readReportingNodes(
  clients: MapTree,
  choice: ProtocolChoice,
  servers: readonly ServerPlan[],
  problems: Problems,
): readonly string[] {
  const nodes = loaderOf(choice.protocol).readReportingNodes?.(clients, choice, servers, problems);
  if (nodes !== undefined) return nodes;
  problems.error(valueAt(clients, 'from')!.span, "'from' applies only to native programs and Go servers", {
    expected: "a protocol with 'speaks: sockets'",
  });
  return [];
}

/** `reads: 80%` or `writeRatio: 0.2` describes a mix of reads and writes. */
function asMix(entry: MapEntry): readonly Fix[] {
  const kind = /^(read|write)(?:s|[-_]?(?:ratio|fraction|share|percent|percentage))?$/i.exec(entry.key)?.[1];
  const [, digits, sign] = /^(\d*\.?\d+) ?(%?)$/.exec(onOneLine(entry.value)) ?? [];
  if (kind === undefined || digits === undefined) return [];
  const isPercent = sign === '%' || /percent/i.test(entry.key);
  const percent = Number(digits) * (isPercent ? 1 : 100);
  if (percent > 100) return [];
  const reads = kind.toLowerCase() === 'read' ? percent : 100 - percent;
  const field = `mix: { read: ${Number(reads.toFixed(6))}, write: ${Number((100 - reads).toFixed(6))} }`;
  // `writes: 1` may be a count or a weight.
  const isGuess = !isPercent && digits === '1';
  return [{ edits: [rewriting(entry, [field])], words: `'${field}'`, isGuess, rank: -1 }];
}

/** Weights are relative, so they equal percentages only if they add up to 100. */
function withoutPercentSign(weight: Tree, mix: readonly MapEntry[]): readonly Fix[] {
  const digits = /^(\d*\.?\d+) ?%$/.exec(textOf(weight) ?? '')?.[1];
  const total = mix.reduce((sum, { value }) => sum + Number.parseFloat(value.kind === 'scalar' ? value.text : ''), 0);
  const isGuess = total.toFixed(2) !== '100.00';
  return digits === undefined ? [] : [{ edits: [replacing(weight.span, digits)], words: `'${digits}'`, isGuess }];
}

/** The server selection policies that `ask` accepts in addition to a list of servers. */
export const ASKED = ['sticky', 'any', 'nearest'] as const;

function readAsked(
  tree: Tree | null,
  servers: readonly ServerPlan[],
  { problems }: Reading,
): Pick<ClientsPlan, 'ask' | 'forgetsRedirects'> {
  const word = ASKED.find((name) => name === textOf(tree));
  if (tree === null || word !== undefined) return { ask: word ?? 'sticky' };
  if (tree.kind !== 'map') return { ask: readServers(tree, servers, problems) };
  const list = valueAt(tree, 'any');
  if (list?.kind === 'list' && tree.entries.length === 1) {
    return { ask: readServers(list, servers, problems), forgetsRedirects: true };
  }
  problems.error(tree.span, "a map in 'ask' needs exactly one field, 'any', with a list of servers", {
    expected: '{ any: [n1, n2] }',
  });
  return { ask: 'sticky' };
}

function readServers(tree: Tree, servers: readonly ServerPlan[], problems: Problems): readonly string[] {
  const names = servers.map(({ name }) => name);
  const items = tree.kind === 'list' ? tree.items : [tree];
  if (items.length === 0)
    problems.error(tree.span, 'the list of servers is empty', { expected: 'a list such as [n1, n2]' });
  for (const item of items) {
    const name = textOf(item) ?? '';
    if (!names.includes(name))
      unknownName('server', name, item.span, tree.kind === 'list' ? names : [...ASKED, ...names], problems);
  }
  return items.map((item) => textOf(item) ?? '');
}

/** Reports a list in `ask` that leaves the clients without a server. */
export function checkAskedServers(tree: Tree | null, scenario: Scenario, problems: Problems): void {
  const { ask, count, from } = scenario.clients;
  if (tree?.kind !== 'map' || typeof ask !== 'object' || count === 0 || from !== undefined) return;
  const contacted = contactedServers(scenario).map((node) => scenario.nodes[node]!.name);
  if (contacted.length === 0 || contacted.some((name) => ask.includes(name))) return;
  const message = `the clients of ${scenario.protocol.name} do not send requests to ${ask.join(' or ')}`;
  problems.error((valueAt(tree, 'ask') ?? tree).span, message, { expected: listed(contacted) });
}

function readKeys(tree: Tree | null, { problems }: Reading) {
  const usual = readSection(null, KEY_FIELDS, 'keys', problems);
  if (tree === null || tree.kind === 'map') return readSection(tree, KEY_FIELDS, 'keys', problems);
  const count = readLeaf(tree, KEY_FIELDS.count, problems);
  return { ...usual, count: typeof count === 'number' ? count : usual.count };
}

function readPhases(tree: Tree | null, untilUs: number, { problems }: Reading): Pick<ClientsPlan, 'phases'> {
  const map = asMap(tree, 'phases', problems);
  const lengthsUs = readSection(map, PHASE_FIELDS, 'phases', problems);
  return Object.values(lengthsUs).some((lengthUs) => lengthUs > 0) ? { phases: { lengthsUs, untilUs } } : {};
}

function checkLimits(limits: readonly (readonly [Tree | null, number])[], { problems }: Reading): void {
  for (const [tree, most] of limits) {
    if (tree?.kind === 'scalar' && typeof tree.value === 'number' && tree.value > most) {
      problems.error(tree.span, `${tree.text} is too large`, { expected: `at most ${most}` });
    }
  }
}

function readWorkload(tree: Tree | null, choice: ProtocolChoice | null, reading: Reading): WorkloadDefinition | null {
  const { problems, registry } = reading;
  if (choice === null) return null;
  const { name, workloads } = choice.protocol;
  if (tree === null) return workloads[0] === undefined ? null : findWorkload(registry, workloads[0]);
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') {
    problems.error(tree.span, `${described(tree)} is not a workload name`, { expected: listed(workloads) });
    return null;
  }
  const workload = findWorkload(registry, tree.text);
  if (workload === null) unknownName('workload', tree.text, tree.span, workloads, problems);
  else if (!workloads.includes(workload.name)) {
    const expected = workloads.length === 0 ? null : listed(workloads);
    problems.error(tree.span, `${name} does not support the workload '${workload.name}'`, { expected });
  }
  return workload;
}

/**
 * Clients issue only the operations in the mix. The default mix excludes operations that the protocol does not support.
 */
function readMix(
  tree: Tree | null,
  workload: WorkloadDefinition | null,
  choice: ProtocolChoice | null,
  { problems }: Reading,
): Readonly<Record<string, number>> {
  const lacks = choice?.protocol.unsupportedOperations ?? [];
  if (tree === null) return Object.fromEntries(Object.entries(workload?.mix ?? {}).filter(([f]) => !lacks.includes(f)));
  const map = asMap(tree, 'mix', problems);
  if (map === null || workload === null) return {};
  const operations = Object.keys(workload.model.operations);
  const weights: [string, number][] = [];
  for (const { key, keySpan, value } of map.entries) {
    if (!operations.includes(key)) {
      unknownName(`operation of the workload '${workload.name}':`, key, keySpan, operations, problems);
    } else if (lacks.includes(key)) {
      const others = operations.filter((operation) => !lacks.includes(operation));
      problems.error(keySpan, `${choice?.protocol.name} does not support '${key}'`, { expected: listed(others) });
    } else if (value.kind === 'scalar' && typeof value.value === 'number' && value.value >= 0 && value.value <= 1e9) {
      weights.push([key, value.value]);
    } else {
      problems.error(value.span, `${described(value)} is not a valid weight`, {
        expected: 'a non-negative number, as in { read: 3, write: 1 }',
        fixes: withoutPercentSign(value, map.entries),
      });
    }
  }
  if (weights.length === map.entries.length && !weights.some(([, weight]) => weight > 0)) {
    problems.error(map.span, 'this mix has no operations', { expected: 'at least one weight above 0' });
  }
  return Object.fromEntries(weights);
}
