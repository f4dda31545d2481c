import { constant } from '../../sim/random/distributions.ts';
import { RUN_FIELDS } from '../fields/table.ts';
import { phasesOf } from '../phases.ts';
import { loaderOf } from '../plugin-loader.ts';
import { recoveryAllowanceUs } from '../recovery-allowance.ts';
import type { Scenario, SeedRange } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import { asMap, readSection, unknownName } from '../text/section.ts';
import { described, type Tree, textOf, valueAt } from '../text/tree.ts';
import { latest, plannedFaults, timeOf } from './faults/schedule.ts';
import { parseSeedItem, parseSeeds, sharedSeed } from './seeds.ts';
import type { ProtocolChoice, Reading } from './topology.ts';

/** The maximum length of a run. Virtual time must stay well below 2⁵³ microseconds. */
const LONGEST_US = 1000 * 24 * 3_600_000_000;

/** Reads `run`. The other sections decide the default lengths of the phases. */
export function readRun(
  sections: Readonly<Record<'run' | 'faults' | 'nemesis' | 'expect', Tree | null>>,
  choice: ProtocolChoice | null,
  servers: readonly { readonly role: string | null }[],
  { problems, leastForUs = 0 }: Reading,
): Scenario['run'] {
  const map = asMap(sections.run, 'run', problems);
  const given = readSection(map, RUN_FIELDS, 'run', problems);
  for (const { key, value } of map?.entries ?? []) {
    const length = key === 'for' ? given.for : key === 'settle' ? given.settle : 0;
    if (length > LONGEST_US)
      problems.error(value.span, 'this duration is too long to simulate', { expected: 'at most 24000h' });
  }
  const { seed } = given;
  const second = map?.entries.filter(({ key }) => key === 'seed' || key === 'seeds')[1];
  if (second !== undefined) {
    const expected = "either 'seed: 13' for a single seed, or 'seeds: 1..13'";
    problems.error(second.keySpan, "'seed' and 'seeds' are mutually exclusive", { expected });
  }
  const seeds = seed === null ? readSeeds(given.seeds, { problems }) : [{ first: seed, last: seed }];
  const start = given.start ?? constant(0);
  const sets = (key: string) => map !== null && valueAt(map, key) !== null;
  const written = { ...(sets('for') && { forUs: given.for }), ...(sets('settle') && { settleUs: given.settle }) };
  const counted = servers.filter(({ role }) => role === (choice?.protocol.countedRole ?? role));
  const faults = plannedFaults([sections.faults, sections.nemesis], counted.length);
  const phases = phasesOf(written, {
    choice,
    faults,
    leastForUs,
    longestWithinUs: longestWithinUs(sections.expect),
    allowanceUs: choice === null ? 0 : recoveryAllowanceUs(choice),
  });
  const forUs = Math.min(LONGEST_US, phases.forUs);
  if (latest(start) > forUs) {
    const message = 'a node could start after the fault phase has ended';
    problems.error(valueAt(map!, 'start')!.span, message, { expected: "a time within 'run.for'" });
  }
  if (given.timerPhases && given.start !== null) {
    const expected = "either 'start', from which the timers count, or 'timerPhases'";
    problems.error(valueAt(map!, 'timerPhases')!.span, "'start' and 'timerPhases' are mutually exclusive", {
      expected,
    });
  }
  if (given.timeScale !== null && given.timeScale < 1)
    problems.error(valueAt(map!, 'timeScale')!.span, 'this factor is too small', { expected: 'at least 1x' });
  if ((given.timeScale ?? 1) > 1 && choice !== null && !choice.isScalable) {
    const message = "'timeScale' has no effect here: it applies only to the default timeouts of a built-in protocol";
    problems.warning(valueAt(map!, 'timeScale')!.span, message, { code: 'unused-setting' });
  }
  const lastChangeUs = faults.reduce((last, fault) => Math.max(last, fault.lastChangeUs), 0);
  return {
    forUs,
    periods: sets('for') ? 0 : given.periods,
    ...(given.timeScale !== null && { timeScale: given.timeScale }),
    quietUs: Math.max(0, forUs - lastChangeUs),
    settleUs: Math.min(LONGEST_US, phases.settleUs),
    ...(!sets('settle') && { hasDefaultSettle: true }),
    seeds,
    ...(seed === null && given.seeds === null && { hasDefaultSeeds: true }),
    start,
    ...(given.startRole && { startRole: readStartRole(given.startRole, choice, problems) }),
    hasDefaultStart: given.start === null,
    ...(given.timerPhases && { timerPhases: true }),
    ...(given.includesStartUp && { includesStartUp: true }),
    ...(given.tests && { tests: readTests(given.tests, choice, problems) }),
  };
}

function readStartRole(tree: Tree, choice: ProtocolChoice | null, problems: Problems): string {
  const role = textOf(tree) ?? described(tree);
  const roles = choice?.protocol.heldRoles ?? [role];
  if (!roles.includes(role)) unknownName('role', role, tree.span, roles, problems);
  return role;
}

function readTests(tree: Tree, choice: ProtocolChoice | null, problems: Problems): readonly string[] {
  if (choice === null) return [];
  const tests = loaderOf(choice.protocol).readTests?.(tree, choice, problems);
  if (tests !== undefined) return tests;
  problems.error(tree.span, "'tests' applies only to programs that can finish", {
    expected: "a protocol with 'main' or 'speaks: sockets'",
  });
  return [];
}

/** Returns the longest `within` in `expect.eventually` that counts from the start of the settle phase. */
function longestWithinUs(expect: Tree | null): number {
  const eventually = expect?.kind === 'map' ? valueAt(expect, 'eventually') : null;
  const items = eventually?.kind === 'list' ? eventually.items : [eventually];
  return items.reduce((longest: number, item) => {
    if (item?.kind !== 'map' || (textOf(valueAt(item, 'after')) ?? 'settle') !== 'settle') return longest;
    return Math.max(longest, timeOf(valueAt(item, 'within')));
  }, 0);
}

const USUAL_SEEDS: readonly SeedRange[] = [{ first: 1, last: 20 }];

function readSeeds(tree: Tree | null, { problems }: Pick<Reading, 'problems'>): readonly SeedRange[] {
  if (tree === null) return USUAL_SEEDS;
  const items = tree.kind === 'list' ? tree.items : [tree];
  if (items.length === 0) problems.error(tree.span, 'there are no seeds', { expected: 'seeds such as 1..200' });
  const ranges: SeedRange[] = [];
  for (const item of items) {
    if (item.kind !== 'scalar') {
      problems.error(item.span, `${described(item)} is not a seed range`, { expected: 'seeds such as 1..200' });
      continue;
    }
    const range = tree.kind === 'list' ? parseSeedItem(item.text) : parseSeeds(item.text);
    if (!range.ok) {
      problems.error(item.span, range.message, range);
      continue;
    }
    const twice = ranges.map((other) => sharedSeed(other, range.value)).find((seed) => seed !== null);
    if (twice != null) problems.error(item.span, `seed ${twice} is listed twice`);
    ranges.push(range.value);
  }
  return ranges.length === 0 ? USUAL_SEEDS : ranges;
}
