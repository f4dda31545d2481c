import { type Animation, valueAt } from '../../animation.js';

/** Explains the marks in the logs after the first `row` trace rows. */
export function logLegendOf({ actors, isReplicated, picture }: Animation, row: number): string {
  const isAnyDown = actors.some(({ log, up }) => log !== null && valueAt(up, row) === 'down');
  const parts = [isAnyDown && 'red dashes: node is down', isReplicated && 'pale: not committed', picture?.logLegend];
  return parts.filter(Boolean).join(' · ');
}
