import { asDuration } from '../../../core/base/text/written-durations.ts';
import { faults as allFaults } from '../../../core/faults/registry.ts';
import { faultNamed } from '../../../core/faults/traits.ts';
import type { FaultEpisode, RunResult, TraceRow } from '../../../core/runner/scenario-result.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { NEMESIS_FIELDS, TIMING_FIELDS } from '../../../core/scenario/sections/faults/fault-table.ts';
import { mixNamed } from '../../../core/scenario/sections/faults/mixes.ts';
import { Problems } from '../../../core/scenario/text/problem.ts';
import { dataOf, sourceOf } from '../../../core/scenario/text/tree.ts';
import { parseYaml } from '../../../core/scenario/text/yaml.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Rewrites a scenario so that it lists the faults of one run explicitly, with fixed times and named nodes. The nemesis
 * is replaced by the faults that it injected. Event-triggered faults keep their trigger.
 *
 * @param scenario the loaded form of `document`
 */
export function pinned(
  document: Document,
  { faults }: RunResult,
  trace: readonly TraceRow[],
  scenario: Scenario,
): Document {
  const cuts = new Map(
    trace.filter(({ kind, phase }) => kind === 'fault' && phase === 'start').map((row) => [row.fault, row.cut]),
  );
  const sources = new Map<string, Fields>();
  const written = new Set<string>();
  // Network settings chosen by the nemesis are not listed, because the same seed chooses them again.
  // The steps likewise repeat their own faults.
  const struck = faults.filter(({ entry }) => /^(faults|nemesis)\[/.test(entry));
  const entries = struck.flatMap((episode): readonly Fields[] => {
    const entry = sources.getOrInsertComputed(episode.entry, () => entryAt(document, episode, scenario));
    if (entry.when !== undefined && episode.match === undefined) {
      const again = written.has(episode.entry);
      written.add(episode.entry);
      return again ? [] : [entry];
    }
    return [pinnedEntry(entry, episode, (cuts.get(episode.id) ?? []) as readonly Pair[], scenario.run.forUs)];
  });
  const { nemesis, ...rest } = document;
  const network = (nemesis as Fields | undefined)?.network;
  return { ...rest, ...(network === undefined ? {} : { nemesis: { network } }), faults: entries };
}

type Pair = readonly [from: string, to: string];

/** Returns the entry for a fault, either as written in the scenario or as expanded from a named nemesis mix. */
function entryAt({ faults, nemesis }: Document, { entry }: FaultEpisode, { protocol }: Scenario): Fields {
  const index = Number(/\d+/.exec(entry)?.[0]);
  if (entry.startsWith('faults')) return listOf(faults)[index] ?? {};
  const random = (nemesis as Fields).faults ?? nemesis;
  if (Array.isArray(random)) return random[index];
  const written = mixNamed(String(random))?.entries(protocol, allFaults)[index];
  const tree = parseYaml(sourceOf('', written ?? '{}', null), new Problems());
  return (tree === null ? {} : dataOf(tree)) as Fields;
}

function pinnedEntry(entry: Fields, episode: FaultEpisode, cut: readonly Pair[], settleUs: number): Fields {
  const { verb, startUs, match } = episode;
  const often = episode.entry.startsWith('nemesis') ? Object.keys(NEMESIS_FIELDS) : [];
  const timing = new Set([...Object.keys(TIMING_FIELDS), ...often, verb]);
  const modifiers = Object.fromEntries(Object.entries(entry).filter(([key]) => !timing.has(key)));
  const subject = subjectOf(entry[verb], episode, cut);
  // A triggered fault keeps its trigger, because a time alone does not identify the event.
  const moment =
    match === undefined ? { at: asDuration(startUs) } : { when: { ...(entry.when as Fields), nth: match } };
  const start = { ...moment, [verb]: subject };
  return { ...start, ...lengthOf(entry, episode, settleUs), ...modifiers };
}

/** Returns the field `for`, unless the fault is instantaneous or has its default length. */
function lengthOf(entry: Fields, { verb, startUs, endUs }: FaultEpisode, settleUs: number): Fields {
  const wouldStay = faultNamed(verb)?.stays?.(entry) === true;
  if (endUs === null) return wouldStay && entry.for === undefined ? {} : { for: 'forever' };
  if (endUs >= settleUs) return wouldStay ? { for: 'settle' } : {};
  return endUs > startUs || wouldStay ? { for: asDuration(endUs - startUs) } : {};
}

/** Replaces a random or role-based target with the nodes that were hit. Other values stay as written. */
function subjectOf(written: unknown, { verb, nodes }: FaultEpisode, cut: readonly Pair[]): unknown {
  switch (faultNamed(verb)?.subject) {
    case 'target':
      return oneOrList(nodes);
    case 'groups':
      return groupsOf(cut);
    case 'link':
      return {
        from: oneOrList([...new Set(cut.map(([from]) => from))]),
        to: oneOrList([...new Set(cut.map(([, to]) => to))]),
      };
    default:
      return written;
  }
}

/** Groups together the nodes that are cut off from the same peers. A fully connected node belongs to no group. */
function groupsOf(cut: readonly Pair[]): readonly (readonly string[])[] {
  const unreachable = new Map<string, string[]>();
  for (const [from, to] of cut) unreachable.getOrInsert(from, []).push(to);
  const sides = new Map<string, string[]>();
  for (const [node, others] of unreachable) {
    const key = others.toSorted().join(' ');
    sides.getOrInsert(key, []).push(node);
  }
  return [...sides.values()];
}

function oneOrList(names: readonly string[]): string | readonly string[] {
  return names.length === 1 ? names[0]! : names;
}

function listOf(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value : [];
}
