import { type Bound, instant, span } from '../core/base/text/quantities.ts';
import { type DescribedEntry, describeFault, faultNoun, onNodes } from '../core/faults/describe-fault.ts';
import { faultNamed } from '../core/faults/traits.ts';
import { lengthOf } from '../core/metrics/timeline/periods.ts';
import type { FaultEpisode, Intercepted, Sample, ScenarioResult, TraceRow } from '../core/runner/scenario-result.ts';
import type { Scenario } from '../core/scenario/scenario.ts';
import type { Decisive, WeakestCrash } from './results/shrinking.ts';
import { printable, wrap } from './terminal/text.ts';

/** Like `describeFault`, but safe to print on a terminal. */
export function faultInWords(entry: DescribedEntry): string {
  return printable(describeFault(entry));
}

/**
 * Describes a fault with its resolved targets, such as `crash of n1`, `partition n1 n2 | n3 n4 n5` or `block from n1 to
 * n2`.
 *
 * @param cut the blocked directed links, as pairs of names
 * @param process the name of the processes to which the fault is limited
 */
export function hitInWords(
  verb: string,
  nodes: readonly string[],
  cut: readonly (readonly string[])[],
  process?: string,
): string {
  const noun = faultNoun(verb);
  const subject = faultNamed(verb)?.subject;
  if (subject === 'link' && cut.length > 0) return printable(`${noun} from ${unique(cut, 0)} to ${unique(cut, 1)}`);
  if (subject === 'groups' && cut.length > 0) {
    const sides = sidesOf(cut);
    if (sides !== null) return printable(`${noun} ${sides.map((side) => side.join(' ')).join(' | ')}`);
    const links = cut.filter(([from = '', to = '']) => byName(from, to) < 0).map((link) => link.join('–'));
    return printable(`${noun} of the links ${links.sort(byName).join(' ')}`);
  }
  return nodes.length === 0 ? noun : printable(`${noun} of ${onNodes(process, nodes.join(' '))}`);
}

/** Formats a sentence such as `Without the crash of n2 at 3.100 s the run passes.` */
export function decisiveSentence({ verb, nodes, cut, process, startUs, intercepted }: Decisive): string {
  const fault = intercepted === undefined ? hitInWords(verb, nodes, cut, process) : interceptedInWords(intercepted);
  return `Without the ${fault} at ${instant(startUs)} the run passes.`;
}

const WEAKEST_CRASHES: Readonly<Record<WeakestCrash['kind'], { readonly finding: string; readonly advice: string }>> = {
  process: {
    finding: 'This seed also fails with kills instead of power failures, so unsynced files are not the cause.',
    advice: "If the program need not survive a restart, remove such faults, and set this in 'protocol':",
  },
  ext4: {
    finding: 'This seed fails with a power failure, even on ext4, and passes with kills instead.',
    advice: "If the program need not survive one, replace each crash by a kill, and set this in 'protocol':",
  },
  posix: {
    finding:
      'This seed fails with a power failure that keeps only what POSIX promises. It passes with kills instead, and on ext4.',
    advice: "If the program may rely on ext4, set this in 'protocol':",
  },
};

/** A rerun that violates another property says nothing about the cause of the original violation. */
function findingInWords({ kind, otherProperty }: WeakestCrash): string {
  if (otherProperty === undefined) return WEAKEST_CRASHES[kind].finding;
  const violation = `violates ${printable(otherProperty)}`;
  return kind === 'process'
    ? `This seed also fails with kills instead of power failures, but in another way: it ${violation}.`
    : `This seed passes with kills. On ext4, a power failure makes it fail in another way: it ${violation}.`;
}

/** Says which crash a failure needs, and gives the line of YAML that excludes it. */
export function weakestCrashLines(weakest: WeakestCrash | undefined, columns: number): readonly string[] {
  if (weakest === undefined) return [];
  const { kind, survives } = weakest;
  const line = kind === 'posix' ? 'fileSystem: ext4' : `survives: [${survives.join(', ')}]`;
  return [...wrap(`${findingInWords(weakest)} ${WEAKEST_CRASHES[kind].advice}`, columns), `  ${line}`];
}

/** Describes a message fault, such as `drop of Vote from n1 to n2` or `300 ms delay of Vote from n1 to n2`. */
export function interceptedInWords({ action, delayUs, message, from, to }: Intercepted): string {
  const noun = {
    drop: 'drop',
    duplicate: 'duplication',
    hold: 'hold',
    delay: `${span(delayUs)} delay`,
  }[action];
  return printable(`${noun} of ${message.type} from ${from} to ${to}`);
}

/** A period does not start with its fault if the two are more than this fraction of its length apart. */
const ELSEWHERE = 0.25;

/** Describes an out-of-bounds sample, such as `seed 17: 612 ms after the crash of n2 at 3.100 s`. */
export function sampleSentence(
  seed: number,
  { verb, nodes, cut, process, startUs }: FaultEpisode & Pick<Decisive, 'cut' | 'process'>,
  { value, observedUs, period }: Omit<Sample, 'fault'>,
  bounds: readonly Bound[] = [],
): string {
  const unfinished = observedUs ? `at least ${span(observedUs, bounds)}` : 'not observed';
  const took = value === null ? unfinished : span(value, bounds);
  const fault = `the ${hitInWords(verb, nodes, cut, process)} at ${instant(startUs)}`;
  const startsElsewhere = period !== undefined && Math.abs(period.fromUs - startUs) > ELSEWHERE * lengthOf(period);
  return `seed ${seed}: ${took} ${startsElsewhere ? `from ${instant(period.fromUs)}, listed under` : 'after'} ${fault}`;
}

/** Describes where a run reached a forbidden coverage mark, as in `seed 17: n2 reaches split-vote at 3.100 s`. */
export function markSentence(seed: number, name: string, { node, timeUs }: Pick<TraceRow, 'node' | 'timeUs'>): string {
  return `seed ${seed}: ${node === null ? '' : `${node} reaches `}${printable(name)} at ${instant(timeUs)}`;
}

/**
 * Groups the nodes of a partition. Nodes that are cut off from the same peers are on the same side. Returns null if some
 * links between the sides are not cut, as in a ring.
 */
export function sidesOf(cut: readonly (readonly string[])[]): readonly (readonly string[])[] | null {
  const unreachable = new Map<string, string[]>();
  for (const [from = '', to = ''] of cut) unreachable.getOrInsert(from, []).push(to);
  const sides = new Map<string, string[]>();
  for (const [node, others] of unreachable) {
    const key = others.toSorted().join(' ');
    sides.getOrInsert(key, []).push(node);
  }
  const sorted = [...sides.values()].map((side) => side.toSorted(byName));
  const isComplete = sorted.every((side) => new Set(unreachable.get(side[0]!)).size === unreachable.size - side.length);
  return isComplete && sorted.length > 0 ? sorted.toSorted(([a = ''], [b = '']) => byName(a, b)) : null;
}

/** Sorts `n2` before `n10`. */
export function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}

function unique(cut: readonly (readonly string[])[], end: 0 | 1): string {
  return [...new Set(cut.map((pair) => pair[end]!))].sort(byName).join(' ');
}

/**
 * Describes an occurrence of a fault using the scenario entry that defines it. If there is no such entry, the fault
 * type is used.
 */
export function episodeInWords(
  { scenario }: ScenarioResult,
  { entry, verb }: Pick<FaultEpisode, 'entry' | 'verb'>,
): string {
  const written = entryAt(scenario, entry);
  return written === undefined ? faultNoun(verb) : faultInWords(written);
}

const entriesByPath = new WeakMap<Scenario, ReadonlyMap<string, DescribedEntry>>();

/** Returns the fault entry at a path such as `faults[0]` or `nemesis[1]`. */
export function entryAt(scenario: Scenario, path: string): DescribedEntry | undefined {
  if (!entriesByPath.has(scenario)) {
    const entries = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])];
    entriesByPath.set(scenario, new Map(entries.map((entry) => [entry.path, entry])));
  }
  return entriesByPath.get(scenario)!.get(path);
}

/** Returns the verb for a `crash` row, which also records the end of a process whose machine stays up. */
export function endingOf({ exited, killed, stopped }: TraceRow): string {
  if (exited === true) return 'exits';
  if (stopped === true) return 'stops';
  return killed === true ? 'is killed' : 'crashes';
}
