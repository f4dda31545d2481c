import type { ClusterPicture } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { SteppedRun } from '../../core/runner/stepped-run.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { FAULT } from '../../core/sim/events/event.ts';
import { pictureOf } from '../../protocols/pictures.ts';
import { valueInWords } from '../../report/counterexample/states.ts';
import { ClusterFollower } from '../../report/player/cluster-follower.ts';
import { type Actor, latestFields, valueAt } from '../../report/player/tracks.ts';
import { seedOf } from './witness.ts';

/** What the player shows at one moment. */
export interface PictureText {
  /** The headline, and one line for each line of a label, each row of the table and each log entry. */
  readonly lines: readonly string[];
  /** Returns a word as the picture writes it, such as the name of a transaction for its ID. */
  readonly displayed: (word: string) => string;
  /** The servers that have written something that a crash would lose. */
  readonly unsynced: readonly string[];
  readonly servers: readonly { readonly name: string; readonly labels: readonly string[] }[];
  readonly table:
    | (Omit<NonNullable<ClusterPicture['table']>, 'rows'> & { readonly rows: readonly (readonly string[])[] })
    | undefined;
}

/** Records a lesson's run as the player does, and returns a function that describes its picture at any time. */
export function picturesOf(scenario: Scenario): (timeUs: number) => PictureText {
  const run = new SteppedRun(scenario, seedOf(scenario), { record: true });
  const follower = new ClusterFollower(run.simulation, scenario, pictureOf(scenario.protocol), {
    recordsHiddenLog: true,
  });
  run.start();
  do followEvent(follower, run);
  while (run.advance());
  run.simulation.stop();
  return recordedPictures(follower, run.record()!.trace);
}

/** Records the effects of the event that the run has just processed. */
export function followEvent(follower: ClusterFollower, run: SteppedRun): void {
  const { current } = run.simulation;
  follower.follow(run.record()!.trace, current === null || current.kind === FAULT ? null : current.node);
}

export function recordedPictures(
  follower: ClusterFollower,
  trace: readonly TraceRow[],
): (timeUs: number) => PictureText {
  const servers = follower.actors().filter(({ isServer }) => isServer);
  const { cluster } = follower.picture();
  return (timeUs) => {
    const row = trace.findLastIndex((each) => each.timeUs <= timeUs) + 1;
    const { headline, detail, notes, table }: ClusterPicture = JSON.parse(valueAt(cluster, row) ?? '{}');
    const labelsOf = (server: Actor) =>
      [...labelOf(server, row), notes?.[server.name]?.text].flatMap((text) => text || []);
    const ofServer = (server: Actor): readonly string[] =>
      [...labelsOf(server), ...logOf(server, row, follower.isReplicated)].map((text) => `${server.name} ${text}`);
    const rows = (table?.rows ?? []).map((cells) => cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)));
    return {
      lines: [
        headline?.text ?? [],
        detail ?? [],
        rows.map((cells) => cells.join(' ')),
        ...servers.map(ofServer),
      ].flat(),
      servers: servers.map((server) => ({ name: server.name, labels: labelsOf(server) })),
      table: table && { ...table, rows },
      displayed: (word) => follower.painter.definition.formatText?.(word) ?? word,
      unsynced: servers.filter(({ atRisk }) => valueAt(atRisk, row)?.length).map(({ name }) => name),
    };
  };
}

function labelOf({ up, label, role, stored, status }: Actor, row: number): readonly (string | undefined)[] {
  const state = valueAt(up, row);
  if (state === 'down') return ['is down'];
  const { text = valueAt(role, row), details = [] } = valueAt(label, row) ?? {};
  // The player shows a node's fields only if its protocol does not label it.
  const fields = stored === undefined ? [] : [...latestFields(stored, row), ...latestFields(status, row)];
  return [
    ...(state === 'paused' ? [state] : []),
    text,
    ...details,
    ...fields.map(([name, track]) => `${name} ${valueInWords(valueAt(track, row))}`),
  ];
}

function logOf({ log }: Actor, row: number, isReplicated: boolean): readonly string[] {
  if (log === null) return [];
  const [length = 0, durable = 0, committed = 0] = [log.length, log.durable, log.committed].map((track) =>
    valueAt(track, row),
  );
  const entries = Array.from({ length }, (_, position) => {
    const index = position + 1;
    const { title } = log.entries[valueAt(log.cells[position] ?? undefined, row) ?? -1] ?? {};
    const commitment = isReplicated && (index <= committed ? 'committed' : 'uncommitted');
    return [`entry ${index}`, index <= durable ? 'synced' : 'unsynced', commitment, title].filter(Boolean).join(' ');
  });
  return [`log length ${length}`, ...entries];
}
