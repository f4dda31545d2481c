import { span } from '../../core/base/text/quantities.ts';
import { faultNamed, processOf, stopsNodes } from '../../core/faults/traits.ts';
import type { Intercepted, TraceRow } from '../../core/runner/scenario-result.ts';
import { replacesDisks } from '../counterexample/replaced-disks.ts';
import { endingOf, hitInWords, interceptedInWords, sidesOf } from '../faults-in-words.ts';
import { plural } from '../terminal/text.ts';
import { isWorkedExample } from '../traces/trace-setting.ts';
import { type Draft, noteOf, type Topic } from './caption.ts';

/** The start and end of each fault, and the crashes, restarts and pauses that faults cause. */
export const faults: Topic = (narration) => {
  const { nodes, context, trace } = narration;
  const { leaderRole } = narration.protocol;
  // A worked example gives its crashes no duration, so their end needs an explanation.
  const settleUs = isWorkedExample(narration) ? trace.find(({ kind }) => kind === 'settle')?.timeUs : undefined;
  const crashedUs = new Map<string | null, number>();
  const startedUs = new Map<unknown, number>();
  /** The latest leader. A node that has been replaced may still believe that it is the leader. */
  let leader: TraceRow | null = null;
  const subject = (node: string | null) =>
    leader?.node === node && context.roleOf(node) === leaderRole && !String(node).startsWith(String(leaderRole))
      ? `${node}, the ${leaderRole},`
      : node;
  const draftOf = (row: TraceRow): Draft | undefined => {
    const { node, timeUs } = row;
    switch (row.kind) {
      case 'role':
        if (row.role === leaderRole && (leader === null || Number(row.epoch) >= Number(leader.epoch))) leader = row;
        return;
      case 'crash': {
        crashedUs.set(node, timeUs);
        // The caption about the lost disk must stay on screen.
        if (context.disks.atRestart(node) !== undefined) return;
        if (row.exited === true) return { weight: 2, tone: 'plain', text: `${subject(node)} exits` };
        const lost = Number(row.lostWrites ?? 0);
        const note = noteOf(lost > 0 && `it loses ${plural(lost, 'write')} that had not reached its disk`);
        return { weight: 3, tone: 'bad', text: `${subject(node)} ${endingOf(row)}`, note };
      }
      case 'restart': {
        const since = crashedUs.get(node);
        const disk = context.disks.atRestart(node) ?? 'only the state on its disk';
        const note = noteOf(
          since !== undefined && `after ${span(timeUs - since)}, with ${disk}`,
          timeUs === settleUs && 'the settle phase begins, which ends all faults',
        );
        const isFixedLeader = nodes.some(({ name, role }) => name === node && role !== null && role === leaderRole);
        return { weight: isFixedLeader ? 3 : 2, tone: 'plain', text: `${node} restarts`, note };
      }
      case 'cell':
      case 'map':
      case 'truncate':
        // Only the step `forget` changes the disk of a node that is down.
        return context.isDown(node) ? { weight: 3, tone: 'bad', text: `${node} loses ${lossIn(row)}` } : undefined;
      case 'pause':
        return { weight: 3, tone: 'bad', text: `${subject(node)} pauses` };
      case 'resume':
        return { weight: 2, tone: 'plain', text: `${node} resumes` };
      case 'fault':
        if (replacesDisks(row)) return { weight: 3, tone: 'bad', ...context.disks.describe(row) };
        if (row.phase === 'start') startedUs.set(row.fault, timeUs);
        // An instantaneous fault needs only one caption.
        else if (startedUs.get(row.fault) === timeUs) return;
        return faultCaption(row, nodes);
      default:
        return;
    }
  };
  return (row) => {
    const draft = draftOf(row);
    return draft && { ...draft, kind: 'fault' };
  };
};

function lossIn({ kind, name, key, length }: TraceRow): string {
  if (kind === 'truncate') return `its ${name} from entry ${Number(length) + 1} on`;
  return `${kind === 'map' ? `${name}[${key}]` : name} from its disk`;
}

function faultCaption(row: TraceRow, servers: readonly { readonly name: string }[]): Draft | undefined {
  const fault = faultNamed(String(row.verb));
  // The crashes and pauses have their own captions.
  if (stopsNodes(row)) return;
  const cut = row.cut as readonly (readonly string[])[];
  const intercepted = row.intercepted as Intercepted | undefined;
  const hit = intercepted
    ? interceptedInWords(intercepted)
    : hitInWords(String(row.verb), row.nodes as readonly string[], cut, processOf(row));
  if (row.phase === 'end') return { weight: 2, tone: 'plain', text: `The ${hit} ends` };
  const text = `${hit[0]!.toUpperCase()}${hit.slice(1)}`;
  const isHarmless = fault?.endsOthers === true || fault?.subject === 'membership';
  if (fault?.subject !== 'groups') return { weight: 3, tone: isHarmless ? 'accent' : 'bad', text };
  const spared = servers.map(({ name }) => name).filter((name) => !cut.some(([from]) => from === name));
  const note = noteOf(
    sidesOf(cut) !== null && 'the links between these groups are cut',
    spared.length > 0 && `the fault cuts no link of ${spared.join(', ')}`,
  );
  return { weight: 3, tone: 'bad', text, note };
}
