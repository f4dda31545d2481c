// Prints `null internal`. The transaction did not see its own write, so the history satisfies no level.
import { checkTransactions, TransactionLog } from 'splitbrain';

const log = new TransactionLog('list-append');
const event = { process: 0, f: 'txn', key: '', timeUs: 0 };
log.append(
  {
    ...event,
    type: 'invoke',
    value: [
      ['append', 'x', 1],
      ['r', 'x', null],
    ],
  },
  1,
);
log.append(
  {
    ...event,
    type: 'ok',
    value: [
      ['append', 'x', 1],
      ['r', 'x', []],
    ],
  },
  2,
);
const { strongest, anomalies } = checkTransactions(log);
console.log(strongest, anomalies[0].name);
