import type { EventTaker, HistoryFile, ParsedEvent } from '../../histories/index.js';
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
