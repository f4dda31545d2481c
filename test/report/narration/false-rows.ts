import { transactionName } from '../../../src/core/base/text/transaction-name.ts';
import type { RunViolation, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import type { TimelineRow } from '../../../src/report/counterexample/timeline.ts';
import { ballotOf, type Facts, isDuration, namesFault, targetsOf } from './facts.ts';
import { namesEpoch, namesVoters } from './false-captions.ts';

/** The cells on a node's disk at each restart, read from the simulator instead of from the trace. */
export type CellsAtRestart = ReadonlyMap<TraceRow, Readonly<Record<string, unknown>>>;

const wordsIn = (text: string) => text.split(/[\s,;(){}[\]"]+/).filter(Boolean);

/** The primitive values in a value, at any depth. */
function leavesOf(value: unknown): string[] {
  if (value instanceof Set || value instanceof Map) return leavesOf([...value]);
  return typeof value === 'object' && value !== null
    ? Object.values(value).flatMap(leavesOf)
    : wordsIn(transactionName(value ?? 'none'));
}

/** Whether a text holds the values in order. Long values are abbreviated, so only their presence is required. */
function shows(text: string, value: unknown): boolean {
  if (/…|\d (items?|entries)/.test(text)) return true;
  const words = wordsIn(text);
  let from = 0;
  return leavesOf(value).every((leaf) => {
    from = words.indexOf(leaf, from) + 1;
    return from > 0;
  });
}

/** Whether a line describes the trace row at a position. */
function describes(text: string, note: string, facts: Facts, at: number, cells: CellsAtRestart): boolean {
  const row = facts.trace[at]!;
  const { timeUs, kind, node, ...fields } = row;
  switch (kind) {
    case 'role': {
      const [, down, role, epoch] = /^(steps down: )?(\S+)(?: (?:of|in) \w+ (.+))?$/.exec(text) ?? [];
      if (role !== row.role || !namesEpoch(epoch, row)) return false;
      if (down && facts.last(at - 1, 'role crash', { node })?.role !== facts.scenario.protocol.leaderRole) return false;
      if (!note.startsWith('votes ')) return note === '' || note === `${facts.trigger(at)?.timer} timer expired`;
      return namesVoters(note.split(' ').slice(1).join(', '), facts, at);
    }
    case 'vote': {
      const [, candidate, epoch] = /^votes for (\S+) in \w+ (.+)$/.exec(text) ?? [];
      return (candidate === 'itself' ? node : candidate) === row.candidate && (namesEpoch(epoch, row) || epoch === '0');
    }
    case 'crash': {
      const count = /^(\d+) unsynced/.exec(note)?.[1];
      const isLossTrue = count ? Number(count) === row.lostWrites : (note === '') === (row.lostWrites === 0);
      return text === (row.stopped ? 'stops' : row.killed ? 'is killed' : 'crashes') && isLossTrue;
    }
    case 'restart':
      if (facts.newDisk(at - 1, node!)) return text === 'restarts' && note === `with ${facts.newDisk(at - 1, node!)}`;
      return (
        text === 'restarts' &&
        Object.entries(cells.get(row) ?? {}).every(([name, value]) => {
          const said = new RegExp(`(?:^on disk: |, )${name} (.*?)(?:, [a-z]\\w* |$)`).exec(note)?.[1];
          return said === undefined || shows(said, value);
        })
      );
    case 'fault':
      if (row.verb === 'restore') return row.phase === 'start' && text.startsWith(`${targetsOf(row).join(' ')} lose`);
      return (
        text.endsWith(' ends') === (row.phase === 'end') &&
        namesFault(text.replace(/ ends$/, ''), row) &&
        note.startsWith(`${row.entry}`)
      );
    case 'ok':
    case 'fail':
    case 'late':
    case 'info': {
      const outcome = kind === 'late' && row.outcome === 'ok' ? 'ok' : kind;
      const delay = kind === 'late' ? /^late response, after (\S+ \w+)/ : /^after (\S+ \w+)/;
      const invoke = facts.trace.findLast(
        (each, index) => index < at && each.kind === 'invoke' && each.process === row.process,
      )!;
      const refusal = isAbort(row, facts) ? / aborts$/ : / is refused$/;
      const ending = {
        ok: / succeeds$| returns /,
        fail: row.refused ? refusal : / fails$/,
        info: /^gives up on /,
        late: refusal,
      }[outcome];
      const values = [invoke.f, invoke.key, invoke.value ?? (outcome === 'ok' ? (row.value ?? 'null') : '')];
      return (
        ending.test(text) && shows(text, values) && isDuration(delay.exec(note)?.[1] ?? '', timeUs - invoke.timeUs)
      );
    }
    default: {
      const fixed: Readonly<Record<string, string>> = {
        suspect: `suspects ${row.suspect}`,
        trust: `trusts ${row.trusted} again`,
        mark: `reaches ${row.name}`,
        measure: `measures ${row.name} ${row.value}`,
        truncate: row.length === 0 ? `empties ${row.name}` : `truncates ${row.name} to entry ${row.length}`,
        restore: `installs a snapshot up to ${row.index}`,
        configuration: `adopts configuration [${leavesOf(row.members).join(' ')}]`,
        disconnect: `learns that its connection to ${row.disconnected} broke`,
        'must-refuse': `is asked to ${row.change} ${row.members}, and must refuse`,
        apply: row.duplicate && note.endsWith('duplicate, no effect') ? `applies ${row.index}` : '',
        ...(/^(two|three)-phase/.test(facts.scenario.protocol.name) && {
          'transaction:begun': `begins transaction ${transactionName(row.transaction)}`,
          'transaction:committing': `starts the vote on ${transactionName(row.transaction)}`,
          'transaction:doubted': `is in doubt about ${transactionName(row.transaction)}`,
          'transaction:decided': `decides to ${row.outcome} ${transactionName(row.transaction)}`,
        }),
        pause: 'pauses',
        resume: 'resumes',
        settle: 'settle begins',
        ...(facts.scenario.protocol.name === 'paxos' && {
          'paxos:propose': `wants to propose ${row.value}`,
          'paxos:promise': `promises ballot ${ballotOf(row.ballot)}`,
          'paxos:vote': `votes for ${row.value} in ballot ${ballotOf(row.ballot)}`,
          'paxos:learn': `learns ${row.value}`,
        }),
      };
      const { observed, ...own } = fields;
      return kind in fixed
        ? text === fixed[kind]
        : text === kind.replaceAll(':', ' ') && shows(note, [observed ?? [], own]);
    }
  }
}

/** Whether the trace up to a position supports a line such as `committed 12..31`. */
function summarises({ node, text, note }: TimelineRow, facts: Facts, at: number): boolean {
  const [, verb = '', some, first, last] =
    /^(commits|committed|applies|applied) (?:(\d+) entries of )?(?:(\d+)\.\.)?(\d+)$/.exec(text) ?? [];
  const kind = verb.startsWith('commit') ? 'commit' : 'apply';
  const reached = (name: string | null, index: unknown) =>
    facts.upTo(at, kind, { ...(name !== null && { node: name }), index: Number(index) }).length > 0;
  const laggards = note?.split(', ').map((part) => part.split(' up to ')) ?? [];
  const applied = facts
    .upTo(at, 'apply', node === null ? {} : { node })
    .map(({ index }) => Number(index))
    .filter((index) => index >= Number(first) && index <= Number(last));
  // A commit covers all earlier entries, but every entry is applied individually.
  const isFirstTrue =
    kind === 'commit' ||
    first === undefined ||
    (reached(node, first) && new Set(applied).size >= Number(some ?? Number(last) - Number(first) + 1));
  return (
    reached(node, last) &&
    isFirstTrue &&
    laggards.every(([name, index]) => index === undefined || reached(name!, index))
  );
}

/** The positions of the protocol's own steps, which a timeline may summarise. */
function stepsOf({ trace }: Facts): number[] {
  return [...trace.keys()].filter((at) => /:|^(mark|measure)$/.test(trace[at]!.kind));
}

/** Whether a summary of routine steps has the time, the node and the text of the step at a position. */
function endsWithStep({ timeUs, note }: TimelineRow, facts: Facts, at: number, cells: CellsAtRestart): boolean {
  const row = facts.trace[at]!;
  const [, node, text = ''] = /^last: (\S+) (.+)$/.exec(note ?? '') ?? [];
  // A summary leaves out the fields of a step that has no wording of its own.
  const isNamed = text === row.kind.replaceAll(':', ' ') || describes(text, '', facts, at, cells);
  return row.timeUs === timeUs && row.node === node && isNamed;
}

/** Returns the lines of a timeline that the trace does not support. Each event supports at most one line. */
export function falseRows(
  rows: readonly TimelineRow[],
  facts: Facts,
  violations: readonly RunViolation[],
  cells: CellsAtRestart,
): string[] {
  const { trace } = facts;
  const used = new Set<number>();
  const completions = facts.completions();
  let waiting = stepsOf(facts);
  let [start, completed] = [0, 0];
  const wrong = rows.filter((line) => {
    const { timeUs, node, text } = line;
    if (violations.some(({ atUs, property }) => atUs === timeUs && text.startsWith(`${property}: `))) return false;
    while (start < trace.length && trace[start]!.timeUs < timeUs) start += 1;
    let end = start;
    while (trace[end]?.timeUs === timeUs) end += 1;
    const [, note = '', repeats = '1'] = /^(.*?)(?:(?:^|, )(\d+) times)?$/.exec(line.note ?? '')!;
    const routine = /^([\d,]+) routine steps$/.exec(text)?.[1];
    if (routine !== undefined) {
      const claimed = Number(routine.replaceAll(',', ''));
      waiting = waiting.filter((at) => !used.has(at));
      const steps = waiting.slice(0, claimed);
      for (const at of steps) used.add(at);
      return steps.length !== claimed || !endsWithStep(line, facts, steps.at(-1)!, cells);
    }
    const count = /^([\d,]+) operations completed$/.exec(text)?.[1];
    if (count !== undefined) {
      const from = completed;
      completed += Number(count.replaceAll(',', '')) * Number(repeats);
      const summed = completions.slice(from, completed);
      const refused = /([\d,]+) refused/.exec(note)?.[1]?.replaceAll(',', '') ?? 0;
      const aborted = /([\d,]+) aborted/.exec(note)?.[1]?.replaceAll(',', '') ?? 0;
      const failed = summed.filter(({ kind }) => kind === 'fail');
      const clients = new Set(summed.map((each) => each.node));
      const isWho = node === null ? note.startsWith(`${clients.size} clients`) : `${[...clients]}` === node;
      return (
        repeats === '1' &&
        (summed.at(-1)?.timeUs !== timeUs ||
          !isWho ||
          failed.length !== Number(refused) + Number(aborted) ||
          failed.filter((row) => isAbort(row, facts)).length !== Number(aborted))
      );
    }
    if (/^(commits|committed|applies|applied) (\d+ entries of )?[\d.]+$/.test(text) && !note.includes('duplicate'))
      return !summarises(line, facts, end - 1);
    let left = Number(repeats);
    for (let at = start; at < (left < Number(repeats) ? trace.length : end) && left > 0; at += 1) {
      const row = trace[at]!;
      if (used.has(at) || row.node !== node || !describes(text, note, facts, at, cells)) continue;
      used.add(at);
      left -= 1;
      if (row.kind === 'ok' || (row.kind === 'fail' && row.refused)) completed += 1;
    }
    return left > 0;
  });
  // A line that stands for several different events would hide some of them.
  const hidden = trace.filter(
    ({ kind }, at) => /:|^(crash|restart|suspect|trust|vote|mark|info)$/.test(kind) && !used.has(at),
  );
  return [
    ...wrong.map(({ timeUs, node, text, note }) => `${timeUs} ${node} ${text}: ${note}`),
    ...hidden.map((row) => `no line for ${JSON.stringify(row)}`),
  ];
}

function isAbort(response: TraceRow, facts: Facts): boolean {
  const at = facts.trace.indexOf(response);
  const begun = facts.last(at, 'transaction:begun', { session: response.process, sequence: response.sequence });
  return (
    begun !== undefined && !facts.last(at, 'transaction:decided', { transaction: begun.transaction, refused: true })
  );
}
