// A report may say that a server lacks a value only if the value would have been visible in the server's data.

import { DISK_WRITES } from '../../../core/models/durable-writes.ts';
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { changeOf } from '../../counterexample/disk-changes.ts';
import { fileRecordOf, isUnreached } from '../../processes/file-records.ts';
import { isControlSegment } from '../../processes/segments.ts';
import { holds, holdsInMessage, type Sought } from '../holds.ts';
import type { Step } from '../step.ts';

/** Binary data, or a word so long that it may be binary data in base64 or hexadecimal. */
const ENCODED = /[^\t\n\r -~]|[\w+/]{40}/;

/**
 * Knows which messages and disk writes may hide a value, because they are compressed, masked or encrypted. Text can be
 * encoded too, so it counts as readable only if some value of a client has appeared in data of that kind.
 */
export class Encodings {
  private readonly servers: readonly unknown[];
  private readonly areMessagesPlain: boolean;
  private readonly areWritesPlain: boolean;

  /** @param samples values that the servers have probably exchanged and stored */
  constructor(steps: readonly Step[], servers: readonly string[], samples: readonly Sought[]) {
    this.servers = servers;
    const occursIn = (matches: (row: TraceRow, sample: Sought) => boolean) =>
      steps.some(({ rows }) => rows.some(({ row }) => samples.some((sample) => matches(row, sample))));
    this.areMessagesPlain = occursIn(
      (row, sample) =>
        row.kind === 'send' &&
        servers.includes(row.node!) &&
        this.isPeer(row.to, row.node) &&
        holdsInMessage(row.message, sample),
    );
    this.areWritesPlain = occursIn((row, sample) => {
      const written = writtenIn(row);
      return written !== null && holds(written.value, sample, written.variable);
    });
  }

  mayHideInMessage(row: TraceRow): boolean {
    if (row.kind !== 'deliver' || isControlSegment(row)) return false;
    return isEncoded(row.message) || (!this.areMessagesPlain && this.isPeer(row.from, row.node));
  }

  mayHideInWrite(row: TraceRow): boolean {
    const written = writtenIn(row);
    return written !== null && (!this.areWritesPlain || isEncoded(written.value));
  }

  private isPeer(other: unknown, node: unknown): boolean {
    return other !== node && this.servers.includes(other);
  }
}

function writtenIn(row: TraceRow): { readonly variable: string; readonly value: unknown } | null {
  if (!DISK_WRITES.has(row.kind) || isUnreached(row)) return null;
  const record = fileRecordOf(row.name, row.entry);
  if (record === null) return changeOf(row);
  return record.op === 'write' ? { variable: record.path, value: record.data } : null;
}

function isEncoded(data: unknown): boolean {
  if (typeof data === 'string') return ENCODED.test(data);
  if (typeof data !== 'object' || data === null) return false;
  if (ArrayBuffer.isView(data)) return true;
  return (data instanceof Map || data instanceof Set ? [...data] : Object.values(data)).some(isEncoded);
}
