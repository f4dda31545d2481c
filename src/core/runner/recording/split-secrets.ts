// TCP segments, HTTP chunks and the writes to a file each cut a byte stream, and may cut a secret in two. No search of one
// row would find it, so each stream is masked as a whole. A program may also have logged or stored each piece, so the
// pieces are masked in every row.
import {
  isPartOfAddress,
  SHORTEST_PART,
  withoutSecretsInBytes,
  withoutSecretsOfProgram,
  withoutWholeSecretsInBytes,
} from '../../base/text/secrets.ts';
import { FILES, type FileRecord } from '../../sim/disk/file-record.ts';
import type { TraceRow } from '../run-result.ts';
import { maskedAcrossChunks } from './chunk-framing.ts';
import { withMaskedData } from './program-text.ts';

/** The fields of a TCP segment that matter here. */
interface Segment {
  readonly $from?: number;
  readonly $seq?: number;
  readonly data?: { readonly $bytes?: string } | null;
}

/** The bytes of one segment or write, and the rows that show it, such as those that send and deliver a segment. */
interface Part {
  readonly bytes: string;
  readonly rows: TraceRow[];
}

/** One direction of a connection by sequence number, or consecutive writes to a file by offset. */
type Stream = Map<number, Part>;

/** Tells the search that a text has been cut, as a stream is if its connection or the trace ends early. */
const CUT = '…';

/** A shorter piece says little about its secret, and would also match the method or the status in a summary. */
const SHORTEST_OWN_PIECE = 4;

/** Returns the same array if no segment or write has a piece of a secret. */
export function withoutSplitSecrets(rows: readonly TraceRow[]): readonly TraceRow[] {
  const splitRows = new Map<TraceRow, { readonly masked: string; readonly own: readonly string[] }>();
  const pieces: string[] = [];
  for (const [part, masked] of [...connectionsIn(rows), ...writtenStreamsIn(rows)].flatMap(maskedParts)) {
    const alone = withoutWholeSecretsInBytes(part.bytes);
    if (masked === alone) continue;
    const own = differingRuns(alone, masked).map(([start, end]) => part.bytes.slice(start, end));
    for (const row of part.rows) splitRows.set(row, { masked, own });
    pieces.push(...own);
  }
  if (splitRows.size === 0) return rows;
  const withoutPieces = maskingOf(pieces);
  const mask = {
    text: (text: string) => withoutPieces(withoutSecretsOfProgram(text)),
    bytes: (bytes: string) => withoutPieces(withoutSecretsInBytes(bytes)),
  };
  return rows.map((row) => {
    const split = splitRows.get(row);
    if (split === undefined) return withMaskedData(row, mask);
    const text = (summary: string) => mask.text(withoutOwnPieces(summary, split.own));
    return withMaskedData(withBytes(row, split.masked), { ...mask, text });
  });
}

/** The summary of a segment quotes its bytes, so even a short piece is recognisable there. */
function withoutOwnPieces(summary: string, pieces: readonly string[]): string {
  return pieces
    .filter(({ length }) => length >= SHORTEST_OWN_PIECE && length < SHORTEST_PART)
    .reduce((rest, piece) => rest.replaceAll(piece, '*'.repeat(piece.length)), summary);
}

function withBytes(row: TraceRow, bytes: string): TraceRow {
  if (row.kind === 'append') return { ...row, entry: { ...(row.entry as FileRecord), data: bytes } };
  return { ...row, message: { ...(row.message as object), data: { $bytes: bytes } } };
}

function connectionsIn(rows: readonly TraceRow[]): readonly Stream[] {
  const streams: Stream[] = [];
  const latest = new Map<string, Stream>();
  for (const row of rows) {
    const { $from, $seq, data } = (row.message ?? {}) as Segment;
    const bytes = data?.$bytes;
    if ($seq === undefined || typeof bytes !== 'string') continue;
    const key = `${row.from} ${$from} ${row.to}`;
    let stream = latest.get(key);
    // A node that has restarted may use the ID of a connection again.
    if (stream === undefined || (stream.get($seq)?.bytes ?? bytes) !== bytes) {
      stream = new Map();
      streams.push(stream);
      latest.set(key, stream);
    }
    stream.getOrInsertComputed($seq, () => ({ bytes, rows: [] })).rows.push(row);
  }
  return streams;
}

function writtenStreamsIn(rows: readonly TraceRow[]): readonly Stream[] {
  const streams: Stream[] = [];
  const byEnd = new Map<string, Stream>();
  for (const row of rows) {
    const record = row.kind === 'append' && row.name === FILES ? (row.entry as FileRecord | null) : null;
    if (record?.op !== 'write') continue;
    const { inode, at, data } = record;
    const placeOf = (offset: number) => `${row.node} ${inode} ${offset}`;
    const stream: Stream = byEnd.get(placeOf(at)) ?? new Map();
    if (stream.size === 0) streams.push(stream);
    stream.set(at, { bytes: data, rows: [row] });
    byEnd.delete(placeOf(at));
    byEnd.set(placeOf(at + data.length), stream);
  }
  return streams;
}

function maskedParts(stream: Stream): readonly (readonly [Part, masked: string])[] {
  const parts = [...stream].sort(([a], [b]) => a - b).map(([, part]) => part);
  const whole = CUT + parts.map(({ bytes }) => bytes).join('') + CUT;
  const masked = withoutSecretsInBytes(maskedAcrossChunks(whole, withoutSecretsInBytes));
  if (masked === whole) return [];
  let end = CUT.length;
  return parts.map((part) => {
    end += part.bytes.length;
    return [part, masked.slice(end - part.bytes.length, end)];
  });
}

/** Returns the ranges in which a text differs from its masked form. A placeholder may equal its secret in a few places. */
function differingRuns(text: string, masked: string): readonly (readonly [start: number, end: number])[] {
  const marks = Array.from({ length: text.length }, (_, at) => (text[at] === masked[at] ? '=' : 'x')).join('');
  return Array.from(marks.matchAll(/x(={0,3}x)*/g), ({ index, 0: run }) => [index, index + run.length]);
}

/** Returns a function that masks every part of the pieces that is long enough to be recognised. */
function maskingOf(pieces: readonly string[]): (text: string) => string {
  const windowsOf = (text: string) =>
    Array.from({ length: text.length - SHORTEST_PART + 1 }, (_, at) => text.slice(at, at + SHORTEST_PART));
  const known = new Set(pieces.flatMap(windowsOf).filter((window) => !isPartOfAddress(window)));
  return (text) => {
    const characters = text.split('');
    for (const [at, window] of windowsOf(text).entries())
      if (known.has(window)) characters.fill('*', at, at + SHORTEST_PART);
    return characters.join('');
  };
}
