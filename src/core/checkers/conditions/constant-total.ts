import { whoIs } from '../../base/text/process-names.ts';
import { isRecord } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import { momentOf } from '../../workloads/history.ts';
import { type Condition, fails, passes, undecided } from './condition.ts';
import { operationsOf } from './operations.ts';

/** Checks that the total balance is constant. The check needs neither the initial balances nor the transfers. */
export const constantTotal: Condition = {
  name: 'constant-total',
  about: 'The total balance of all accounts is constant, and no balance is negative.',
  source: 'Jepsen, tests/bank',
  refusal: ({ name }) => (name === 'bank' ? null : 'it applies only to bank'),
  judge(history, model, options) {
    let reads = 0;
    let expected = options.total ?? null;
    let first: readonly number[] = [];
    let said = 'as given by --total';
    for (const { readOnly, returned, process, call, end } of operationsOf(history, model, options)) {
      if (!readOnly || !isRecord(returned)) continue;
      reads++;
      const total = Object.values(returned).reduce<number>((sum, balance) => sum + amountOf(balance), 0);
      const who = `${whoIs(history, process)}'s read ${momentOf(history, end)}`;
      const overdrawn = Object.entries(returned).find(([, balance]) => amountOf(balance) < 0);
      if (overdrawn !== undefined && !options.allowOverdraft)
        return fails(
          `${who} found a balance of ${overdrawn[1]} in account ${overdrawn[0]}: overdrafts are not allowed`,
          [call, end],
        );
      if (expected !== null && total !== expected)
        return fails(`${who} found a total of ${total} instead of ${expected}, ${said}`, [...first, call, end]);
      if (expected !== null) continue;
      expected = total;
      first = [call, end];
      said = `as read by ${whoIs(history, process)} ${momentOf(history, end)}`;
    }
    const isCompared = reads > (options.total === undefined ? 1 : 0);
    return isCompared
      ? passes(`${reads} reads found a total of ${expected}`)
      : undecided('there are too few reads to compare');
  },
};

function amountOf(balance: Json): number {
  return typeof balance === 'number' ? balance : 0;
}
