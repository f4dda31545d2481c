import { span } from '../../core/base/text/quantities.ts';
import type { Reply } from '../../core/models/client.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { narrate, operationInWords } from '../counterexample/narrate.ts';
import { isShortExample } from '../traces/trace-setting.ts';
import { type Draft, noteOf, type Topic } from './caption.ts';

/** Follows the first client operation to its success. In a short example, it follows every operation to its end. */
export const operations: Topic = (narration) => {
  const { trace, nodes, words } = narration;
  const followsAll = isShortExample(trace, narration);
  const followed = new Map<string, TraceRow>();
  const open = new Set<TraceRow>();
  return (row) => {
    const { kind, node } = row;
    if (kind === 'send') return followsAll ? redirectionIn(row, nodes) : undefined;
    if (kind === 'settle' && followsAll) return unanswered([...open]);
    if (kind !== 'invoke' && kind !== 'ok' && kind !== 'fail' && kind !== 'info') return;
    const key = `${row.process} ${row.sequence}`;
    if (kind === 'invoke') {
      if (!followsAll && followed.size > 0) return;
      followed.set(key, row);
      open.add(row);
      return { weight: 2, tone: 'plain', text: `${node} invokes ${requestInWords(row)}` };
    }
    const invoked = followed.get(key);
    if (invoked === undefined) return;
    open.delete(invoked);
    const subject = `The ${invoked.f} of ${node}`;
    if (kind === 'ok') {
      // An operation with an argument is an update, whose result says little.
      const showsResult = followsAll && (row.value != null || invoked.value == null);
      const note = noteOf(
        showsResult && `it ${narrate(row, words).text}`,
        `it took ${span(row.timeUs - invoked.timeUs)}`,
      );
      return { weight: 2, tone: 'good', text: `${subject} succeeds`, note };
    }
    if (!followsAll) return;
    const hasFailed = kind === 'fail' || row.rejected === true;
    return { weight: 2, tone: 'warn', text: `${subject} ${hasFailed ? 'fails' : 'has an unknown outcome'}` };
  };
};

/** Words an operation for a sentence, in which the fields of a transfer would be hard to read. */
export function requestInWords(operation: Readonly<Record<string, unknown>>): string {
  const { from, to, amount } = (operation.value ?? {}) as Readonly<Record<string, unknown>>;
  if (operation.f !== 'transfer' || [from, to, amount].includes(undefined)) return operationInWords(operation);
  return `transfer of ${amount} from account ${from} to account ${to}`;
}

function unanswered(invoked: readonly TraceRow[]): Draft | undefined {
  if (invoked.length === 0) return;
  const operations = invoked.map(({ f, node }) => `the ${f} of ${node}`).join(', ');
  return { weight: 2, tone: 'warn', text: `No result has arrived for ${operations}` };
}

function redirectionIn(
  { node, to, message }: TraceRow,
  servers: readonly { readonly name: string }[],
): Draft | undefined {
  const { type, result } = (message ?? {}) as Partial<Reply>;
  if (type !== 'Reply' || result?.outcome !== 'redirect') return;
  const hint = typeof result.hint === 'number' ? servers[result.hint]?.name : result.hint;
  const note = hint == null ? 'it cannot refer the client to another server' : `it refers the client to ${hint}`;
  return { weight: 2, tone: 'warn', text: `${node} does not serve ${to}`, note };
}
