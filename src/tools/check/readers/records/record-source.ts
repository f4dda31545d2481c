import type { Fields } from '../../../../core/histories/fields.ts';
import type { Warnings } from '../../../../core/histories/warnings.ts';
import type { FileFields } from '../normalise/file-fields.ts';

/** JSON, EDN, CSV, or Jepsen's human-readable log. */
export type HistoryFormat = 'ndjson' | 'edn' | 'csv' | 'log';

/** Cuts streamed text into records. Its methods throw `HistoryProblem`. */
export interface RecordSource {
  read(text: string): void;
  end(): void;
}

/** Where a record is. */
export interface Place {
  /** The 1-based line on which the record starts. */
  readonly line: number;
  /** Only an error needs the text. */
  text(): string;
}

/** Receives the records of a file. */
export interface RecordTaker {
  readonly warnings: Warnings;
  readonly fields: Pick<FileFields, 'meaningOf'>;
  /** @throws Error that states what was expected and what was found */
  take(record: Fields, place: Place): void;
}
