import type { EventTaker, ParsedEvent } from '../../core/histories/parsed-event.ts';
import type { Model } from '../../core/models/model.ts';
import type { HistoryFile } from './readers/normalise/normaliser.ts';

/** The file operations that are needed to check a history. */
export interface HistoryFiles {
  loadModel(path: string): Promise<Model>;
  readHistoryFile(
    file: string,
    choose: (first: readonly ParsedEvent[], source: HistoryFile) => EventTaker,
    onBytes: (read: number, of: number | null) => void,
    stdin?: Uint8Array,
  ): Promise<HistoryFile>;
}
