export interface Increment {
  readonly step: number;
  /** False if the increment may or may not have taken effect. */
  readonly isDone: boolean;
}

/** The range of values that a counter can have after these increments. */
export function boundsOfSum(increments: readonly Increment[]): readonly [least: number, most: number] {
  const least = increments.reduce((all, { step, isDone }) => all + (isDone ? step : Math.min(0, step)), 0);
  const most = increments.reduce((all, { step, isDone }) => all + (isDone ? step : Math.max(0, step)), 0);
  return [least, most];
}
