import { NOT_SYNCED_LEGEND } from '../../../src/protocols/kit/picture-labels.js';
import { type Animation, valueAt } from '../../animation.js';

/** Explains the marks in the logs after the first `row` trace rows. */
export function logLegendOf({ actors, isReplicated, picture }: Animation, row: number): string {
  const isAnyDown = actors.some(({ log, up }) => log !== null && valueAt(up, row) === 'down');
  const isEverUnsynced = actors.some(({ atRisk }) => atRisk.values.length > 1);
  const parts = [
    isAnyDown && 'red dashes: node is down',
    isReplicated && 'pale: not committed',
    isEverUnsynced && NOT_SYNCED_LEGEND,
    picture?.logLegend,
  ];
  return parts.filter(Boolean).join(' · ');
}
