import type { HistoryFile } from '../../histories/normalise/normaliser.js';
import type { EventTaker, ParsedEvent } from '../../histories/parsed-event.js';
import type { Model } from '../../models/model.js';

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
