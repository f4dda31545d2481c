import { boundsOn } from '../metrics/statistics/bounds.js';
import type { ScenarioResult } from '../runner/result.js';
import { type FigureParts, figure, figureParts } from '../text/quantities.js';

type Measured = Pick<ScenarioResult, 'scenario' | 'metrics'>;

/** Formats a value of a measured metric, in the form that it has beside the scenario's bounds on that metric. */
export function metricFigure({ scenario, metrics }: Measured, name: string, value: number | null): string {
  return figure(value, metrics[name]?.unit ?? 'count', boundsOn(name, scenario.expect.metrics));
}

/** Like `metricFigure` for a time, but with the unit apart. */
export function timeFigureParts({ scenario }: Measured, name: string, milliseconds: number): FigureParts {
  return figureParts(milliseconds, 'ms', boundsOn(name, scenario.expect.metrics));
}
