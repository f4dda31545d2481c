import type { EventTaker, HistoryReader, ParsedEvent } from '../../checkers/histories/index.js';
import type { Model } from '../../models/model.js';

/** The file operations that are needed to check a history. */
export interface HistoryFiles {
  loadModel(path: string): Promise<Model>;
  readHistoryFile(
    file: string,
    choose: (first: readonly ParsedEvent[], reader: HistoryReader) => EventTaker,
    onBytes: (read: number, of: number | null) => void,
    stdin?: Uint8Array,
  ): Promise<HistoryReader>;
}
