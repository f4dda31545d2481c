import type { RunViolation } from '../../core/runner/scenario-result.ts';
import type { Words } from '../counterexample/narrate.ts';
import { ReplacedDisks, replacesDisks } from '../counterexample/replaced-disks.ts';
import { type TimelineRow, timelineTable } from '../counterexample/timeline.ts';
import type { Painter } from '../painter.ts';
import { printable, wrap } from '../terminal/text.ts';
import { Decisions } from './decisions.ts';
import { type FaultyValue, faultyValueOf, sampleValuesIn } from './faulty-value.ts';
import { Encodings } from './related/encodings.ts';
import type { Senders } from './senders.ts';
import { ServerHistory, STORED, type ValueEvent } from './server-history.ts';
import { namesInWords } from './stall-text.ts';
import { type Step, triggerOf } from './step.ts';

/** What each server did with a value that was lost, missed by a stale read, or applied twice. */
export interface ValueHistory {
  readonly summary: string;
  readonly rows: readonly TimelineRow[];
  /** The servers that neither received nor stored the value. */
  readonly unaware: readonly string[];
  /** The servers on which the value was not seen, but whose data may have hidden it. */
  readonly unreadable?: readonly string[];
}

/** A value's history, with the steps behind it. */
export interface ValueStory extends Pick<FaultyValue, 'acknowledged' | 'superseded' | 'misread'> {
  readonly history: ValueHistory;
  /** The events in which a server lost the value, acted without it or stored it twice. Their text names the value. */
  readonly turns: readonly ValueEvent[];
  /** The servers that had the value when it was acknowledged, as in `stored by n1 n3`. */
  readonly holders: string | null;
}

/** Follows the value that a violation concerns through the servers. Returns null if it cannot be identified. */
export function valueStoryOf(
  steps: readonly Step[],
  violation: RunViolation,
  senders: Senders,
  words: Words,
): ValueStory | null {
  const value = faultyValueOf(steps, violation);
  if (value === null) return null;
  const names = Object.keys(violation.status);
  const encodings = new Encodings(steps, names, [value, ...sampleValuesIn(steps)]);
  const servers = names.map((name) => new ServerHistory(name, value, senders, words, encodings));
  const endUs = value.misread?.timeUs ?? violation.atUs;
  const disks = new ReplacedDisks();
  for (const step of steps.filter(({ timeUs }) => timeUs <= endUs)) {
    const trigger = triggerOf(step);
    const replaced = replacesDisks(trigger) ? (trigger.nodes as readonly string[]) : [];
    disks.follow(trigger);
    for (const server of servers) {
      if (server.name === step.node) server.follow(step);
      if (replaced.includes(server.name)) server.loseDisk(step, disks.backupUs(trigger, server.name));
    }
  }
  // If no server appears to have seen the value, the program's encoding may hide it, so no history is reported.
  if (!servers.some(({ isAware }) => isAware)) return null;
  // The same holds if the server that applied it appears not to have seen it.
  const applier = violation.logIndex === undefined ? undefined : violation.nodes[0];
  if (servers.some(({ name, isAware }) => name === applier && !isAware)) return null;
  const decisions = new Decisions(servers, value, senders);
  const events = [...servers.flatMap((server) => server.shown()), ...decisions.rows(words.leaderRole)].toSorted(
    (a, b) => a.timeUs - b.timeUs,
  );
  const unseen = servers.filter(({ isAware }) => !isAware);
  const unreadable = unseen.filter(({ wasUncertain }) => wasUncertain).map(({ name }) => name);
  const history = {
    summary: printable(value.summary),
    rows: events.map(({ step: _step, brief: _brief, ...row }) => row).map(withoutRepeats),
    unaware: unseen.filter(({ wasUncertain }) => !wasUncertain).map(({ name }) => name),
    ...(unreadable.length > 0 && { unreadable }),
  };
  const stores = events.filter(({ glyph }) => glyph === STORED);
  const repeater = stores.find(({ node }, at) => stores.findIndex((each) => each.node === node) < at)?.node;
  const misreader = value.misread && senders.of(triggerOf(value.misread))?.node;
  const culprits = new Set([misreader, ...events.filter(({ tone }) => tone === 'bad').map(({ node }) => node)]);
  const turns = events.flatMap((event) => {
    // Messages are lost all the time, and a server that missed the value matters only if it then acted without it.
    if (triggerOf(event.step).kind === 'drop' && !culprits.has(event.node)) return [];
    if (event.tone === 'bad' || event.tone === 'warn') return { ...event, text: `${event.brief} (${value.name})` };
    const isRepeated = value.isDuplicated && event.glyph === STORED && event.node === repeater;
    return isRepeated ? { ...event, text: `${event.brief} (${value.name})` } : [];
  });
  const { acknowledged, superseded, misread } = value;
  return { history, turns, holders: decisions.holders, acknowledged, superseded, misread };
}

/** Shows the contents of a replicated write only for the first server. */
function withoutRepeats(row: TimelineRow, at: number, rows: readonly TimelineRow[]): TimelineRow {
  const isRepeated = row.glyph === STORED && rows.findIndex(({ text }) => text === row.text) < at;
  return isRepeated ? { ...row, text: row.text.split(' = ')[0]! } : row;
}

export function valueHistoryLines(history: ValueHistory | undefined, painter: Painter, columns: number): string[] {
  if (history === undefined) return [];
  const { summary, rows, unaware, unreadable } = history;
  const doubt = `${namesInWords(unreadable ?? [])} may have received the value in a form that splitbrain cannot read.`;
  return [
    ...wrap(`${summary} What the servers did with this value:`, columns),
    ...timelineTable(rows, painter, columns, true),
    ...(unaware.length === 0 ? [] : wrap(printable(`The value was not seen on ${namesInWords(unaware)}.`), columns)),
    ...(unreadable === undefined ? [] : wrap(printable(doubt), columns)),
  ];
}
