import { span } from '../../core/base/text/quantities.ts';
import { faultNamed, processOf } from '../../core/faults/traits.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { epochInWords } from '../counterexample/narrate.ts';
import { hitInWords } from '../faults-in-words.ts';
import { isWorkedExample } from '../traces/trace-setting.ts';
import { causeOf, noteOf, type Topic } from './caption.ts';

/** Elections, new leaders and leaders that step down. */
export const leadership: Topic = (narration) => {
  const { nodes, words, context } = narration;
  const { leaderRole } = narration.protocol;
  /** The latest fault that disabled a node or cut a link since a leader was last elected. */
  let fault: TraceRow | null = null;
  let elections = 0;
  return (row) => {
    const { kind, node, role, epoch, timeUs } = row;
    if (kind === 'fault' && row.phase === 'start') {
      const { disables, cutsLinks } = faultNamed(String(row.verb)) ?? {};
      if (disables === true || cutsLinks === true) fault = row;
    }
    // A fixed role is assigned rather than elected.
    if (kind !== 'role' || nodes.some((each) => each.name === node && each.role === role)) return;
    const before = context.roleOf(node);
    const inEpoch = (word: string) => (Number(epoch) > 0 ? ` ${word} ${epochInWords(epoch, words)}` : '');
    if (role === leaderRole && before !== role) {
      const voters = context.votersFor(node, epoch);
      const note = noteOf(voters.length > 0 && `it has votes from ${voters.join(', ')}`, fault && since(fault, timeUs));
      fault = null;
      return { weight: 3, tone: 'good', kind: 'election', text: `${node} is the ${role}${inEpoch('of')}`, note };
    }
    if (before !== undefined && before === leaderRole && role !== leaderRole) {
      const note = noteOf(causeOf(row, context), `it is now ${role}${inEpoch('in')}`);
      return { weight: 2, tone: 'warn', text: `${node} steps down`, note };
    }
    if (role !== 'candidate') return;
    elections += 1;
    return {
      weight: elections === 1 || narration.tellsSteps || isWorkedExample(narration) ? 2 : 1,
      tone: 'plain',
      text: `${node} starts an election${inEpoch('in')}`,
      note: causeOf(row, context),
    };
  };
};

function since(fault: TraceRow, nowUs: number): string {
  const { verb, nodes, cut, timeUs } = fault;
  const hit = hitInWords(
    String(verb),
    nodes as readonly string[],
    cut as readonly (readonly string[])[],
    processOf(fault),
  );
  return `${span(nowUs - timeUs)} after the ${hit}`;
}
