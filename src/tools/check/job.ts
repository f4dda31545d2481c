import type { Model } from '../../core/models/model.ts';
import { isBuiltIn, modelWith } from '../../core/models/origin.ts';
import type { Turn } from '../../core/runner/turns.ts';
import type { JobControl } from '../../operations/jobs/job.ts';
import type { HistoryFiles } from './files.ts';
import { OperationsCheck } from './operations-check.ts';
import type { CheckOptions, CheckProgress } from './options.ts';
import type { CheckedHistory, HistoryPicture } from './report/histories/index.ts';

export interface CheckHistoryInput {
  readonly modelFile: string;
  /**
   * The history to check. If this field is null, only the model and the options are validated. A worker cannot read
   * standard input, so `stdin` contains the bytes that have already been read from standard input.
   */
  readonly history: { readonly file: string; readonly name: string; readonly stdin?: Uint8Array | undefined } | null;
  readonly options: CheckOptions;
  readonly withPicture: boolean;
}

/** A checked history as plain data. */
export interface PlainCheckedHistory extends Omit<CheckedHistory, 'excerpt' | 'lineOf'> {
  readonly shown: CheckedHistory['excerpt']['operations'];
  /** The line number of each event in the history file. */
  readonly lines: Uint32Array;
  readonly picture: HistoryPicture | null;
}

/** Checks a history against a user's model file, whose code may hang or exit. */
export function checkHistoryJob({ loadModel, readHistoryFile }: HistoryFiles) {
  return async function* (
    _subject: null,
    { modelFile, history, options, withPicture }: CheckHistoryInput,
    control: JobControl,
  ): AsyncGenerator<Turn | CheckProgress, PlainCheckedHistory | null> {
    const check = new OperationsCheck(watched(await loadModel(modelFile), control), 'linearizable', options);
    if (history === null) return null;
    yield 'judgement';
    const onProgress = (progress: CheckProgress) => {
      control.beat?.('judgement');
      control.report?.(progress);
    };
    const reader = await readHistoryFile(
      history.file,
      (first, each) => check.begin(first, each),
      (bytes, of) => onProgress({ phase: 'read', bytes, of }),
      history.stdin,
    );
    yield 'judgement';
    const { checked, picture, events } = check.check(history.name, reader, { onProgress, withPicture });
    const { excerpt, lineOf, ...rest } = checked;
    const lines = Uint32Array.from({ length: events }, (_, event) => lineOf(event));
    return { ...rest, shown: excerpt.operations, lines, picture };
  };
}

/** Applies the time limit for handlers to each call of `apply`. The search as a whole is limited by its step budget. */
function watched(model: Model, { beat }: JobControl): Model {
  if (isBuiltIn(model)) return model;
  return modelWith(model, {
    apply(state, operation) {
      beat?.('events');
      const effect = model.apply(state, operation);
      beat?.('judgement');
      return effect;
    },
  });
}
