import { type Balances, bank, bankOf } from '../models/bank.ts';
import { erased } from '../models/registry.ts';
import type { History } from '../workloads/history.ts';
import { type ConditionVerdict, checkHistory, type HistoryCheckOptions } from './check-history.ts';
import { constantTotal } from './conditions/constant-total.ts';
import { possibleOpenings } from './opening-balances.ts';

/**
 * Checks a bank history. If the initial balances are unknown, every candidate set of balances is tried. The
 * constant-total check does not need the initial balances, so it runs first.
 * @param opening the initial balances, or null if they are unknown
 */
export function checkBank(
  history: History,
  opening: Balances | null,
  name: string,
  options: HistoryCheckOptions,
): ConditionVerdict {
  const judge = (balances: Balances, condition = name) =>
    checkHistory(history, erased(bankOf(balances, options)), condition, options);
  const total = judge({}, constantTotal.name);
  if (name === constantTotal.name || total.verdict === 'fail') return { ...total, condition: name };
  if (opening !== null) return judge(opening);
  const openings = possibleOpenings(history);
  const undecided = { condition: name, verdict: 'inconclusive', events: [], linearizability: null } as const;
  if (openings.length === 0) return { ...undecided, detail: 'no read reveals the initial balances' };
  const isOnlyRead = total.verdict === 'inconclusive' && openings[0] !== bank.initial;
  if (isOnlyRead && !hasCompletedTransfer(history))
    return {
      ...undecided,
      detail: 'there is only one read, which reveals only the initial balances',
    };
  const judgements: ConditionVerdict[] = [];
  for (const balances of openings) {
    const judgement = judge(balances);
    const caveat = isOnlyRead ? '; the initial balances come from the only read, so the total is not checked' : '';
    if (judgement.verdict === 'pass') return { ...judgement, detail: judgement.detail + caveat };
    judgements.push(judgement);
  }
  // Every candidate set of balances failed. The set that fails latest is probably closest to the real initial balances.
  const last = ({ linearizability }: ConditionVerdict) => linearizability?.violation?.event ?? 0;
  return (
    judgements.find(({ verdict }) => verdict === 'inconclusive') ??
    judgements.reduce((best, each) => (last(each) > last(best) ? each : best))
  );
}

function hasCompletedTransfer(history: History): boolean {
  for (let index = 0; index < history.length; index++) {
    const { type, f } = history.at(index)!;
    if (type === 'ok' && f === 'transfer') return true;
  }
  return false;
}
