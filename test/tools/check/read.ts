import { OperationEvents } from '../../../src/core/histories/operation-events.ts';
import type { Model } from '../../../src/core/models/model.ts';
import { modelNamed } from '../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../src/core/workloads/history.ts';
import { ColumnHistory } from '../../../src/tools/check/readers/column-history.ts';
import { HistoryReader } from '../../../src/tools/check/readers/reader.ts';

export interface Reading {
  readonly model?: Model;
  readonly independent?: boolean;
  readonly nil?: 'observed' | 'unknown';
  /** How many characters come at a time; all at once where left out. */
  readonly piece?: number;
}

/** Reads a text as the history of a register, unless something else is said. */
export function readHistory(text: string, { piece = text.length, nil, ...meaning }: Reading = {}) {
  const history = new ColumnHistory();
  const reader = new HistoryReader(
    () =>
      new OperationEvents(
        {
          ...{ model: modelNamed('register')!, independent: false, ...meaning },
          nil: nil ?? 'observed',
        },
        history,
      ),
  );
  for (let at = 0; at < text.length; at += piece) reader.read(text.slice(at, at + piece));
  reader.end();
  return { file: reader.file, history };
}

export function eventsOf(text: string, reading?: Reading): readonly HistoryEvent[] {
  const { history } = readHistory(text, reading);
  return Array.from({ length: history.length }, (_, index) => history.at(index)!);
}
