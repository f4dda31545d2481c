import { faultNamed } from '../../src/core/faults/traits.ts';
import type { TraceRow } from '../../src/core/runner/scenario-result.ts';
import { startsStep } from '../../src/report/diagnosis/step.ts';
import { byName } from '../../src/report/faults-in-words.ts';
import type { RecordedRun } from '../../src/report/page/recorded-run.ts';
import type { FaultBand } from '../animation.ts';
import type { Recorded } from './record.ts';
import { linksOf, readingOf } from './trace-reading.ts';
import { TracedNode } from './traced-node.ts';

/** Unpacks `Order.recording`. */
export async function unpackRecording(packed: string): Promise<{ run: RecordedRun; rows: readonly TraceRow[] }> {
  const bytes = Uint8Array.fromBase64(packed);
  const text = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  const [run, ...rows] = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  return { run, rows };
}

/** Builds what the player shows from a trace alone, without simulating anything. */
export function playRecording(run: RecordedRun, rows: readonly TraceRow[], seed: number): Recorded {
  const { setting, violations, periods = [] } = run;
  const servers = setting.nodes.map(({ name }) => name);
  const others = [...new Set(rows.flatMap(namesIn))].filter((name) => !servers.includes(name));
  const names = [...servers, ...others.sort(byName)];
  const numberOf = new Map(names.map((name, index) => [name, index]));
  const endUs = Math.max(1, run.endUs);
  const nodes = tracedNodes(rows, names);
  // The first step is the start of the nodes, even if it left no rows.
  const steps = [...rows.flatMap((row, index) => (startsStep(row) ? [index] : [])), rows.length];
  const { kept, ...shown } = readingOf(rows, setting, { violations, periods, numberOf, endUs });
  const animation = {
    ...shown,
    about: run.about,
    isReplicated: false,
    seed,
    verdict: run.verdict,
    reasons: run.reasons,
    missed: run.missed,
    variant: null,
    variants: [],
    hash: run.hash,
    command: run.command,
    events: steps.length - 1,
    endUs,
    untilUs: endUs,
    settleUs: rows.find(({ kind }) => kind === 'settle')?.timeUs ?? endUs,
    bugs: run.bug === null ? [] : [run.bug],
    bug: run.bug?.name ?? null,
    actors: names.map((name, index) =>
      nodes.get(name)!.actor(name, index < servers.length, setting.nodes[index]?.role ?? null),
    ),
    regions: Object.entries(run.regions).map(([name, members]) => ({
      name,
      nodes: members.flatMap((member) => numberOf.get(member) ?? []),
    })),
    steps: Uint32Array.from(steps),
    faults: faultBands(rows, numberOf),
    moments: [],
  };
  return { animation, kept };
}

function namesIn({ kind, node, from, to, nodes, cut }: TraceRow): readonly string[] {
  const own = node === null ? [] : [node];
  if (kind === 'fault') return [own, nodes, cut].flat(2) as readonly string[];
  if (kind === 'send' || kind === 'deliver' || kind === 'drop') return [...own, String(from), String(to)];
  return own;
}

function tracedNodes(rows: readonly TraceRow[], names: readonly string[]): ReadonlyMap<string, TracedNode> {
  const syncs = rows.some(({ kind }) => kind === 'durable');
  const nodes = new Map(names.map((name) => [name, new TracedNode(syncs)]));
  const alteredDisks = new Set<string>();
  const lies = new Map<string, number>();
  rows.forEach((row, index) => {
    const { kind, node } = row;
    if (node !== null) nodes.get(node)!.follow(index + 1, row);
    if (kind === 'restart' && alteredDisks.has(node!)) nodes.get(node!)!.forgetDisk(index + 1);
    if (kind !== 'fault') return;
    const fault = faultNamed(String(row.verb));
    for (const name of row.nodes as readonly string[]) {
      if (fault?.altersDisks === true) alteredDisks.add(name);
      if (fault?.lies === undefined) continue;
      lies.set(name, (lies.get(name) ?? 0) + (row.phase === 'end' ? -1 : 1));
      nodes.get(name)!.setByzantine(index + 1, lies.get(name)! > 0);
    }
  });
  return nodes;
}

function faultBands(rows: readonly TraceRow[], numberOf: ReadonlyMap<string, number>): readonly FaultBand[] {
  const faults = rows.filter(({ kind }) => kind === 'fault');
  const ends = new Map(faults.filter(({ phase }) => phase === 'end').map(({ fault, timeUs }) => [fault, timeUs]));
  return faults
    .filter(({ phase }) => phase === 'start')
    .map((row) => ({
      entry: null,
      verb: String(row.verb),
      nodes: (row.nodes as readonly string[]).map((name) => numberOf.get(name)!),
      ...linksOf(row, numberOf),
      startUs: row.timeUs,
      endUs: ends.get(row.fault) ?? null,
    }));
}
