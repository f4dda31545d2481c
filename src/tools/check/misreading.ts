import { knownNamesText } from '../../core/histories/fields.ts';
import type { HistoryWarning } from '../../core/histories/warnings.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { HistoryFile } from './readers/normalise/normaliser.ts';

/** What a check found, and what it needed from the file. */
interface Reading {
  readonly hasPassed: boolean;
  readonly needsClientOrder: boolean;
  /** Whether a condition that passed would fail if operations with equal times were not concurrent. */
  readonly restsOnTies: boolean;
  /** Whether the pass does not rest on the order of the lines, if their times contradict it. */
  readonly holdsByTimes: boolean;
  /** The lines of the counterexample to linearizability, if there is one. */
  readonly conflictingLines?: ReadonlySet<number>;
}

const MOST_NAMED = 20;
const TAKEN_IN_ORDER =
  'taken in the order of their lines. If the file was sorted, check the original, or record the times with more digits.';

/** Lists the ways in which the file may have been misread, if they could have decided the verdict. */
export function warningsOf(source: HistoryFile, reading: Reading): readonly HistoryWarning[] {
  return [
    ...ignoredFields(source),
    ...source.warnings.list(reading.hasPassed),
    contradictingTimes(source, reading),
    coarseClock(source, reading),
    assumedEventOrder(source, reading),
    reading.needsClientOrder ? lostClientOrder(source) : null,
    reading.needsClientOrder && !reading.hasPassed ? assumedClientOrder(source) : null,
  ].filter((warning) => warning !== null);
}

function ignoredFields({ fields }: HistoryFile): readonly HistoryWarning[] {
  const { doubtful, harmless } = fields.ignored();
  const doubt = `These fields were ignored, but may hold outcomes, keys or values: ${listed(doubtful)}. Rename such a field, for example to 'outcome', or remove it.`;
  const warning = `Ignored fields: ${listed(harmless)}. Rename those that matter, and remove the others.`;
  return [
    ...(doubtful.length > 0 ? [{ message: doubt, line: null, isDoubt: true }] : []),
    ...(harmless.length > 0 ? [{ message: warning, line: null }] : []),
  ];
}

/** The order of the lines decides, so the times can only keep a history from passing. */
function contradictingTimes({ clock }: HistoryFile, { hasPassed, holdsByTimes }: Reading): HistoryWarning | null {
  if (clock.contradiction === null || (hasPassed && holdsByTimes)) return null;
  return { ...clock.contradiction, isDoubt: true };
}

function coarseClock({ calls }: HistoryFile, { hasPassed, restsOnTies }: Reading): HistoryWarning | null {
  if (!restsOnTies && !(hasPassed && calls?.isCoarse)) return null;
  const fact = restsOnTies
    ? 'The history passes only because operations with equal times count as concurrent.'
    : 'Most operations have the same time as another, so they count as concurrent.';
  const message = `${fact} The clock may be too coarse: record the times with more digits.`;
  return { message, line: null, isDoubt: true };
}

function lostClientOrder({ calls, fields }: HistoryFile): HistoryWarning | null {
  if (!fields.supplies('process'))
    return {
      message: "No field names the client, so each client's order is unknown. Add a field 'client'.",
      line: null,
      isDoubt: true,
    };
  if (calls?.splitLine == null) return null;
  return {
    message:
      'An earlier operation of this client may still be in flight, so this one was checked as that of another client. Give each session a name of its own.',
    line: calls.splitLine,
    isDoubt: true,
  };
}

/** A sort by time can swap such operations, and nothing in the file shows that it did. */
function assumedClientOrder({ calls, fields }: HistoryFile): HistoryWarning | null {
  if (calls?.assumedOrderLine == null || !fields.supplies('process')) return null;
  return {
    message: `Operations of one client have the same start and end, so they were ${TAKEN_IN_ORDER}`,
    line: calls.assumedOrderLine,
  };
}

function assumedEventOrder({ clock }: HistoryFile, { conflictingLines }: Reading): HistoryWarning | null {
  const line = conflictingLines && clock.tieAmong(conflictingLines);
  if (line === undefined) return null;
  return {
    message: `This invocation has the same time as another client's response, so they were ${TAKEN_IN_ORDER}`,
    line,
  };
}

/** Adds the likely causes to an error about the contents of a history. Any other error is returned unchanged. */
export function withCauses(error: unknown, source: HistoryFile): unknown {
  if (!(error instanceof UsageError)) return error;
  const { fields, startsWithResponse, isJepsen } = source;
  const causes = error.hint === null ? [] : [error.hint];
  if (startsWithResponse)
    causes.push(
      "The first event is a response. List the events oldest first, or give each operation a 'start' and an 'end'.",
    );
  const lacksValues = fields.names.length > 0 && !fields.supplies('value', 'input');
  if (lacksValues || (fields.hasUnknownNames && !isJepsen))
    causes.push(`The file has these fields: ${listed(fields.names)}.`, knownNamesText());
  // A table is recognised only by the names in its header.
  if (source.format === null) causes.push(knownNamesText());
  return new UsageError(error.message, causes.join('\n') || null);
}

function listed(names: readonly string[]): string {
  const more = names.length > MOST_NAMED ? ` and ${names.length - MOST_NAMED} more` : '';
  return names.slice(0, MOST_NAMED).join(', ') + more;
}
