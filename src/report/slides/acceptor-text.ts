import { instant } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { TracedDisks } from '../narration/traced-disks.ts';
import { printable } from '../terminal/text.ts';
import type { TracePart } from '../traces/trace-format.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import { UNKNOWN_LOG } from './log-state.ts';
import { aligned } from './log-text.ts';

type Ballot = { readonly round: number; readonly node: string };
type Vote = { readonly ballot: Ballot; readonly value: string };

const ballotInWords = (ballot?: Ballot) => (ballot?.round ? `(${ballot.round}, ${ballot.node})` : 'none');

/** Lists each acceptor's promise and vote at the end of a part of a trace. Only single-decree Paxos has such lines. */
export function acceptorsAsText(trace: readonly TraceRow[], setting: TraceSetting, part: TracePart): readonly string[] {
  const { picture, leaderRole } = setting.protocol;
  if (picture?.epochName !== 'ballot' || leaderRole != null) return [];
  const { untilUs = trace.at(-1)?.timeUs ?? 0, nodes } = part;
  const past = trace.filter(({ timeUs }) => timeUs <= untilUs);
  const disks = new TracedDisks(trace, setting);
  for (const row of past) disks.follow(row);
  const rowOf = (name: string) => {
    const change = past.findLast(({ node, kind }) => node === name && (kind === 'crash' || kind === 'restart'));
    const state = change?.kind === 'crash' ? 'down' : '';
    const cells = disks.of(name)?.cells;
    if (cells === undefined) return [name, UNKNOWN_LOG, '', state];
    const vote = cells.get('accepted') as Vote | null | undefined;
    const accepted = vote ? `${vote.value} in ${ballotInWords(vote.ballot)}` : 'none';
    return [name, ballotInWords(cells.get('promised') as Ballot | undefined), accepted, state];
  };
  const acceptors = setting.nodes.filter(
    ({ name, role }) => (role ?? 'acceptor') === 'acceptor' && (nodes?.includes(name) ?? true),
  );
  if (acceptors.length === 0) return [];
  const rows = [
    ['', 'promised', 'accepted', ''],
    ...acceptors.map(({ name }) => rowOf(name).map((text) => printable(text))),
  ];
  return [`Acceptors at ${instant(untilUs)}`, ...aligned(rows, '  ')];
}
