import { whoIs } from '../../../../core/base/text/process-names.ts';
import { withoutSecretAtEnd } from '../../../../core/base/text/secrets.ts';
import type { ConditionVerdict } from '../../../../core/checkers/check-history.ts';
import type { History, HistoryEvent } from '../../../../core/workloads/history.ts';
import type { HistoryPicture, PicturedOperation } from '../../../../report/page/history-picture.ts';
import { printable } from '../../../../report/terminal/text.ts';
import { labelOf } from './diagram.ts';

/** The maximum number of operations to draw, because browsers struggle with larger pages. */
const MOST_OPERATIONS = 20_000;

/** The number of operations to draw after the violation. */
const BEHIND = 2_000;

const LONGEST_LABEL = 80;

export function pictureOf(
  history: History,
  judgements: readonly ConditionVerdict[],
  lineOf: (event: number) => number,
): HistoryPicture {
  const failed = judgements.find(({ verdict }) => verdict === 'fail');
  const clash = new Set(failed?.events);
  const culprit = failed?.linearizability?.violation?.event ?? failed?.events.at(-1) ?? -1;
  const ends = endsOf(history);
  const calls = [...ends.keys()];
  const last = calls.findLastIndex((call) => call <= culprit);
  const to = culprit < 0 ? MOST_OPERATIONS : Math.max(MOST_OPERATIONS, last + BEHIND);
  const shown = calls.filter((call, place) => (place < to && place >= to - MOST_OPERATIONS) || clash.has(call));
  const operations = shown.map((call): PicturedOperation => {
    const end = ends.get(call)!;
    const asked = history.at(call) as HistoryEvent;
    const answered = end === null ? null : (history.at(end) as HistoryEvent);
    const outcome = answered?.type === 'ok' || answered?.type === 'fail' ? answered.type : 'info';
    return {
      process: asked.process,
      who: printable(whoIs(history, asked.process)),
      key: printable(asked.key),
      outcome,
      label: withoutSecretAtEnd(printable(labelOf({ asked, answered })).slice(0, LONGEST_LABEL)),
      start: call,
      end: outcome === 'info' ? null : end,
      lines: [...new Set(end === null ? [lineOf(call)] : [lineOf(call), lineOf(end)])],
      part: end === culprit ? 'culprit' : clash.has(call) ? 'clash' : null,
    };
  });
  return { operations, left: calls.length - operations.length };
}

/** Maps each invocation event to its completion event, in invocation order. */
function endsOf(history: History): ReadonlyMap<number, number | null> {
  const ends = new Map<number, number | null>();
  const open = new Map<number, number>();
  for (let index = 0; index < history.length; index++) {
    const { process, type } = history.at(index) as HistoryEvent;
    if (type === 'invoke') {
      open.set(process, index);
      ends.set(index, null);
    } else ends.set(open.get(process)!, index);
  }
  return ends;
}
