import { transactionName } from '../../../src/core/base/text/transaction-name.ts';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { ballotOf, type Facts, isDuration } from './facts.ts';

// biome-ignore lint/suspicious/noExplicitAny: the claims read the messages and states of five protocols
type Fields = Readonly<Record<string, any>>;
type Row = Pick<TraceRow, 'timeUs' | 'kind' | 'node'> & Fields;

/** A decision in a trace. The claims compare it with the rows before it, and with the real state of its node. */
export class Decision {
  readonly facts: Facts;
  readonly at: number;
  readonly row: Row;
  readonly action: string;
  /** The `status()` of a row's node before and after the event that produced the row. */
  readonly states: (row: TraceRow) => { readonly before: Fields; readonly after: Fields };

  constructor(facts: Facts, at: number, action: string, states: Decision['states']) {
    this.facts = facts;
    this.at = at;
    this.row = facts.trace[at]!;
    this.action = action;
    this.states = states;
  }

  get before(): Fields {
    return this.states(this.row).before;
  }

  get after(): Fields {
    return this.states(this.row).after;
  }

  get options(): Fields {
    return this.facts.scenario.options;
  }

  get trigger(): Fields {
    return this.row.kind === 'deliver' ? this.row : this.facts.trigger(this.at)!;
  }

  /** The log index or transaction that the action names. */
  get subject(): string {
    const name = / (T\S+|\d+)(?: yet)?$/.exec(this.action)![1]!;
    if (!name.startsWith('T')) return name;
    const ids = this.facts.upTo(this.at, 'transaction:begun').map(({ transaction }) => String(transaction));
    return ids.findLast((id) => transactionName(id) === name)!;
  }

  own(kinds: string, fields: object = {}): Row[] {
    return this.facts.upTo(this.at, kinds, { node: this.row.node, ...fields });
  }

  got(types: string, from?: string) {
    return this.own('deliver', from ? { from } : {}).filter(({ message }) => types.split(' ').includes(message.type));
  }

  /** The messages of the action's transaction or ballot. */
  about(kind: string, type: string) {
    return this.own(kind).filter(
      ({ message }) =>
        message.type === type &&
        this.action.endsWith(
          ` ${message.transaction ? transactionName(message.transaction) : ballotOf(message.ballot)}`,
        ),
    );
  }

  /** The requests that the decision may answer. A response that has waited for a sync has several. */
  get requests(): readonly Fields[] {
    const rows =
      this.trigger.kind === 'deliver'
        ? [this.trigger as TraceRow]
        : this.got('RequestVote PreVote', String(this.row.to)).slice(-3);
    return rows.map((row) => ({ ...(row.message as object), timeUs: row.timeUs, state: this.states(row).before }));
  }

  entry(index: unknown): Fields {
    return JSON.parse(this.facts.entry(this.at, this.row.node, Number(index))!);
  }

  isAgo(time: string, row: Fields | undefined): boolean {
    return isDuration(time, this.row.timeUs - row?.timeUs);
  }
}

/** A pattern, and a function that returns either the true values of its groups or whether the sentence holds. */
export type ReasonClaim = readonly [RegExp, (d: Decision, ...groups: string[]) => boolean | readonly unknown[]];

const list = (names: readonly unknown[]) => [...new Set(names)].sort().join(', ');
const senders = (rows: readonly Fields[]) => [...new Set(rows.map(({ from }) => from))];
const byBallot = (a: Fields, b: Fields) => a.round - b.round || a.node.localeCompare(b.node);
const commitIndexOf = ({ commitIndex, committed }: Fields) => commitIndex ?? committed;
const majorityOf = (d: Decision) => (d.facts.scenario.nodes.length >> 1) + 1;
const promisersOf = (d: Decision) => senders(d.about('deliver', 'Promise')).slice(0, majorityOf(d));
const reportedVotes = (d: Decision) =>
  d
    .about('deliver', 'Promise')
    .flatMap(({ from, message }) => (promisersOf(d).includes(from) && message.accepted) || []);
const recordsOf = (d: Decision) => d.own('append').filter(({ entry }) => entry.transaction === d.subject);
const decidedRow = (d: Decision) => d.own('transaction:decided', { transaction: d.subject })[0]!;
const oldView = (d: Decision) => d.own('cell', { name: 'view' }).at(-2)!.value;

export const actions: readonly ReasonClaim[] = [
  [/^votes for (\S+) in term (\d+)$/, ({ after }) => [after.votedFor, after.term]],
  [
    /^refuses (\S+)( a pre-vote|)$/,
    ({ row: { to, message } }) => !message.granted && [to, message.type === 'PreVoteReply' ? ' a pre-vote' : ''],
  ],
  [
    /^ignores the candidate (\S+)$/,
    (d) => d.after.term === d.before.term && d.after.votedFor === d.before.votedFor && [d.trigger.from],
  ],
  [
    /^rejects (?:AppendEntries|an update|a heartbeat) from (\S+)$/,
    (d) => d.after.log === d.before.log && [d.trigger.from],
  ],
  [
    /^ignores a late heartbeat from (\S+)$/,
    (d) => d.trigger.message.entries.length === 0 && d.after.log === d.before.log && [d.trigger.from],
  ],
  [/^lowers nextIndex for (\S+) to (\d+)$/, ({ row }) => [row.to, row.message.prevLogIndex + 1]],
  [
    /^resends the decision to (\S+) (\S+)$/,
    ({ row: { message } }) => [message.outcome, transactionName(message.transaction)],
  ],
  [/^accepts AppendEntries from (\S+)$/, (d) => [d.after.leader]],
  [/^(?:empties log|truncates log to entry (\d+))$/, ({ row }) => [row.length || undefined]],
  [/^commits entry (\d+)$/, (d, index) => commitIndexOf(d.after) >= +index && commitIndexOf(d.before) < +index],
  [/^does not commit entry (\d+)(?: yet)?$/, (d, index) => commitIndexOf(d.after) < +index],
  [
    /^steps down$/,
    (d) =>
      d
        .own('role')
        .slice(-2)
        .findLastIndex(({ role }) => role === d.facts.scenario.protocol.leaderRole) === 0,
  ],
  [/^promises ballot (.+)$/, (d) => [ballotOf(d.after.promised)]],
  [/^votes for (\S+) in ballot (.+)$/, ({ after: { accepted } }) => [accepted.value, ballotOf(accepted.ballot)]],
  [/^rejects ballot (.+)$/, ({ row: { message } }) => message.type === 'Rejected' && [ballotOf(message.ballot)]],
  [/^proposes (\S+) in ballot (.+)$/, ({ row: { message } }) => [message.value, ballotOf(message.ballot)]],
  [/^(?:abandons|times out in) ballot (.+)$/, ({ before }) => before.phase !== 'idle' && [ballotOf(before.ballot)]],
  [/^learns (\S+)$/, (d) => [d.row.value]],
  [
    /^ignores (\S+) from (\S+) for ballot (.+)$/,
    ({ row: { message, from }, before, after }) =>
      after.phase === before.phase && [message.type, from, ballotOf(message.ballot)],
  ],
  [/^ignores the vote of (\S+)$/, (d) => d.after.role === d.before.role && [d.row.from]],
  [
    /^gives up the election of term (\d+)$/,
    (d) => d.before.role === 'candidate' && d.after.role === 'follower' && [d.before.term],
  ],
  [/^keeps its entries after entry (\d+)$/, (d, index) => d.after.log === d.before.log && d.after.log > +index],
  [/^does not (add|remove) \S+ yet$/, (d) => d.after.log === d.before.log && [d.row.message.change]],
  [/^votes (\S+) on (\S+)$/, ({ row: { message } }) => [message.vote, transactionName(message.transaction)]],
  [/^decides to (\S+) (\S+)$/, ({ row }) => [row.outcome, transactionName(row.transaction)]],
  [/^(?:must wait for|cannot tell \S+) the outcome of (\S+)$/, (d) => d.after.inDoubt.includes(d.subject)],
  [/^tells (\S+) to abort (\S+)$/, ({ trigger }) => [trigger.from, transactionName(trigger.message.transaction)]],
  [
    /^refuses to execute (\S+)$/,
    (d) => !d.after.active.includes(d.subject) && [transactionName(d.trigger.message.transaction)],
  ],
  [/^(?:still )?suspects (\S+)$/, (d, peer) => d.after.suspected.includes(peer)],
  [/^trusts (\S+) again$/, (d, peer) => d.before.suspected.includes(peer) && !d.after.suspected.includes(peer)],
  [/^deposes (\S+) as primary$/, (d) => [d.before.primary]],
  [/^stops serving$/, (d) => d.after.view > d.before.view],
  [/^does not serve (\S+)$/, ({ row }) => row.message.result.outcome === 'redirect' && [row.to]],
  [/^promotes (\S+) in view (\d+)$/, (d) => [d.after.primary, d.after.number]],
  [/^promotes no replica yet$/, (d) => d.after.primary === null],
  [/^cannot replace (\S+)$/, (d, primary) => d.after.suspected.includes(primary) && [d.after.primary]],
  [
    /^drops (.+) from the backups in view (\d+)$/,
    (d) => [list(d.before.backups.filter((name: string) => !d.after.backups.includes(name))), d.after.number],
  ],
  [
    /^adds (.+) to the backups in view (\d+)$/,
    (d) => [list(d.after.backups.filter((name: string) => !d.before.backups.includes(name))), d.after.number],
  ],
  [/^does not fence off (\S+)$/, (d) => d.row.kind === 'replica:update' && [d.trigger.from]],
  [
    /^(?:refuses a request|reads without asking its backups)$/,
    (d) => d.trigger.message.type === 'Request' && d.after.log === d.before.log,
  ],
];

const raft: readonly ReasonClaim[] = [
  [/^it is in term (\d+), and the vote is for term (\d+)$/, (d) => [d.before.term, d.row.message.term]],
  [/^(\S+) (?:leads|is in) term (\d+)$/, (d) => [d.trigger.from, d.after.term]],
  [
    /^no entry of the request conflicts with its log$/,
    (d) => {
      const { prevLogIndex, entries } = d.row.message;
      return entries.every(({ term }: Fields, offset: number) => d.entry(prevLogIndex + offset + 1).term === term);
    },
  ],
  [
    /^it has not committed an entry in its term (\d+)$/,
    (d) => (d.before.commitIndex === 0 || d.entry(d.before.commitIndex).term < d.before.term) && [d.before.term],
  ],
  [
    /^the (?:entries start the log|preceding entry (\d+) has term (\d+) in both logs), so it copies up to entry (\d+)$/,
    (d, index, _term, last) =>
      d.after.log >= +last && [d.trigger.message.prevLogIndex || undefined, index && d.entry(index).term, last],
  ],
  [
    /^it is already in term (\d+)$/,
    (d, own) => d.requests.some(({ state, term }) => state.term === +own && term === +own),
  ],
  [
    /^both logs end at entry (\d+) of term (\d+)$/,
    (d, ...said) =>
      d.requests.some(
        ({ state, lastLogIndex, lastLogTerm }) =>
          `${[state.log, state.lastTerm, lastLogIndex, lastLogTerm]}` === `${said},${said}`,
      ),
  ],
  [
    /^(\S+) rejected the request with the preceding entry (\d+)$/,
    ({ trigger: { from, message } }) => !message.success && [from, message.prevLogIndex],
  ],
  [/^both logs are empty$/, (d) => d.requests.some(({ state, lastLogIndex }) => state.log + lastLogIndex === 0)],
  [
    /^its last term is (\d+), and \S+ is (\d+)$/,
    (d, own, other) => d.requests.some(({ state, lastLogTerm }) => state.lastTerm === +own && lastLogTerm === +other),
  ],
  [
    /^both logs end in term (\d+), its own at entry (\d+) and \S+ at (\d+)$/,
    (d, ...said) =>
      d.requests.some(
        ({ state, lastLogTerm, lastLogIndex }) =>
          state.lastTerm === lastLogTerm && `${[lastLogTerm, state.log, lastLogIndex]}` === `${said}`,
      ),
  ],
  [
    /^it is in (term|view) (\d+), and the request is for \1 (\d+)$/,
    (d, epoch, own, other) => d.requests.some((request) => request.state[epoch] === +own && request[epoch] === +other),
  ],
  [
    /^it is in view (\d+), and the request is for view (\d+); (\S+) is still the primary$/,
    ({ before, trigger }) => [before.view, trigger.message.view, before.primary],
  ],
  [
    /^it has voted for (\S+) in term (\d+)$/,
    (d, rival, term) => d.own('vote', { epoch: +term, candidate: rival === 'itself' ? d.row.node : rival }).length > 0,
  ],
  [
    /^it is the leader of term (\d+)$/,
    (d, term) => d.requests.some(({ state }) => state.role === 'leader' && state.term === +term),
  ],
  [
    /^it heard from the leader (\S+) (.+) ago$/,
    (d, leader, time) =>
      d.requests.some(({ timeUs }) =>
        d.got('AppendEntries InstallSnapshot', leader).some((row) => isDuration(time, timeUs - row.timeUs)),
      ),
  ],
  [
    /^it lacks the preceding entry (\d+), as its log has length (\d+)$/,
    ({ trigger: { message }, before }) => [message.prevLogIndex ?? message.previous.length, before.log],
  ],
  [
    /^its entry (\d+) has (term|view) (\d+), and (\S+)'s has \2 (\d+)$/,
    (d, index, epoch) => {
      const { prevLogIndex, prevLogTerm, previous, entries } = d.trigger.message;
      return [
        index,
        epoch,
        d.entry(index)[epoch],
        d.trigger.from,
        previous?.view ?? entries[+index - prevLogIndex - 1]?.term ?? prevLogTerm,
      ];
    },
  ],
  [
    /^(only |)(\d+) of (\d+) are known to have it \(([^)]+)\)(?:, and it is from the current term (\d+))?$/,
    (d, _only, _some, _all, _names, term) => {
      const acks = d
        .got('AppendEntriesReply')
        .filter(({ message }) => message.success && message.term === d.before.term && message.index >= +d.subject);
      const holders = [d.row.node, ...senders(acks)];
      const isCurrent = term === undefined || d.entry(d.subject).term === d.before.term;
      return (
        isCurrent && [
          holders.length < majorityOf(d) ? 'only ' : '',
          holders.length,
          d.facts.scenario.nodes.length,
          list(holders),
          term && d.before.term,
        ]
      );
    },
  ],
  [/^it is from term (\d+), not the current term (\d+)$/, (d) => [d.entry(d.subject).term, d.before.term]],
  [/^it led term (\d+), and (\S+) is in term (\d+)$/, (d) => [d.before.term, d.trigger.from, d.after.term]],
  [
    /^it was in contact with (\d+) of (\d+) servers, including itself, in the last (.+)$/,
    (d, some, _all, time) => {
      const start = d
        .own('role timeout')
        .filter(({ timer = 'Quorum' }) => timer === 'Quorum')
        .at(-3)!;
      const heard = senders(
        d
          .got('AppendEntriesReply')
          .filter(({ timeUs, message }) => timeUs > start.timeUs && message.term === d.before.term),
      );
      return d.isAgo(time, start) && +some < majorityOf(d) && [heard.length + 1, d.facts.scenario.nodes.length, time];
    },
  ],
];

const paxos: readonly ReasonClaim[] = [
  [/^(\S+) reports that it is chosen$/, ({ trigger, row }) => trigger.message.value === row.value && [trigger.from]],
  [
    /^it has the votes of (.+) in (\(.+)$/,
    (d) => {
      const ballot = ballotOf(d.before.ballot);
      return [list(senders(d.got('Accepted').filter(({ message }) => ballotOf(message.ballot) === ballot))), ballot];
    },
  ],
  [
    /^it has started ballot (.+)$/,
    (d) => [ballotOf(d.own('send').findLast(({ message }) => message.type === 'Prepare')!.message.ballot)],
  ],
  [/^it has already promised this ballot$/, (d) => ballotOf(d.before.promised) === ballotOf(d.row.message.ballot)],
  [/^it has restarted$/, (d) => d.own('restart').length > 0],
  [/^it had promised nothing$/, (d) => d.before.promised === null],
  [
    /^its highest promise was (.+)$/,
    (d) => {
      const sent = d
        .own('send')
        .flatMap(({ message }) => (/^(Promise|Accepted)$/.test(message.type) ? message.ballot : []));
      return [ballotOf([...sent, d.before.promised].filter(Boolean).sort(byBallot).at(-1))];
    },
  ],
  [/^it has promised (.+)$/, (d) => [ballotOf(d.row.message.promised)]],
  [/^(\S+) has promised (.+)$/, ({ trigger }) => [trigger.from, ballotOf(trigger.message.promised)]],
  [/^the promises of (.+) report no vote$/, (d) => reportedVotes(d).length === 0 && [list(promisersOf(d))]],
  [
    /^the highest vote in the promises of (.+) is for (\S+) in (.+)$/,
    (d) => {
      const [highest] = reportedVotes(d).sort((a, b) => byBallot(b.ballot, a.ballot));
      return [list(promisersOf(d)), highest.value, ballotOf(highest.ballot)];
    },
  ],
  [
    /^it has (\d+) of the (\d+) (promises|votes) that it needs$/,
    (d, _some, _all, what) => {
      const responses = d
        .got(what === 'votes' ? 'Accepted' : 'Promise')
        .filter(({ message }) => ballotOf(message.ballot) === ballotOf(d.before.ballot));
      return [senders(responses).length, majorityOf(d), what];
    },
  ],
];

const participantsOf = (d: Decision): string[] =>
  d.about('send', 'Execute')[0]!.message.participants.map((id: number) => d.facts.scenario.nodes[id]!.name);
const agreeing = (d: Decision) => senders(d.about('deliver', 'Vote').filter(({ message }) => message.vote !== 'no'));

const commit: readonly ReasonClaim[] = [
  [/^every participant voted .+ \((.+)\)$/, (d, names) => list(agreeing(d)) === names && [list(participantsOf(d))]],
  [/^it has no yes vote from (.+)$/, (d) => [list(participantsOf(d).filter((name) => !agreeing(d).includes(name)))]],
  [/^(\S+) voted no$/, ({ trigger }) => trigger.message.vote === 'no' && [trigger.from]],
  [/^(\S+) could not execute its part$/, ({ trigger }) => trigger.message.done === false && [trigger.from]],
  [
    /^it has no (vote|response) from (.+) after (.+)$/,
    (d, what, names, time) => {
      const heard = senders(d.about('deliver', what === 'vote' ? 'Vote' : 'Executed'));
      return (
        names === list(participantsOf(d).filter((name) => !heard.includes(name))) &&
        d.isAgo(time, d.own('transaction:begun', { transaction: d.subject })[0])
      );
    },
  ],
  [
    /^(\S+) reports the decision to (\S+)$/,
    (d) => d.trigger.message.transaction === d.subject && [d.trigger.from, d.trigger.message.outcome],
  ],
  [
    /^it knows nothing of the transaction, and presumes an abort$/,
    (d) => ![...d.before.open, ...d.before.unacknowledged].some((each) => each.startsWith(`${d.subject} `)),
  ],
  [
    /^it found its (\S+) record and no end record after the restart$/,
    (d, record) =>
      d.own('restart').length > 0 &&
      recordsOf(d).some(({ entry }) => entry.record === record) &&
      d.after.unacknowledged.some((each: string) => each.startsWith(`${d.subject} `)),
  ],
  [
    /^it (?:asks|tells) (.+)$/,
    ({ facts, row, subject }) => {
      const sends: Row[] = facts.trace.filter(
        ({ kind, node, timeUs }) => kind === 'send' && node === row.node && timeUs === row.timeUs,
      );
      const copies = sends.filter(
        ({ message }) => message.type === row.message.type && message.transaction === subject,
      );
      return [list(copies.map(({ to }) => to))];
    },
  ],
  [/^it has logged a (\S+) record$/, (d) => [recordsOf(d)[0]!.entry.record]],
  [/^it has nothing to write$/, (d) => Object.keys(d.about('deliver', 'Execute')[0]!.message.changes).length === 0],
  [/^it is the only participant$/, (d) => d.about('deliver', 'Execute')[0]!.message.participants.length === 1],
  [
    /^it (voted yes|is prepared), and does not know the decision$/,
    (d, state) =>
      state === 'voted yes'
        ? d.about('send', 'Vote').some(({ message }) => message.vote === 'yes')
        : recordsOf(d).length > 0,
  ],
  [
    /^it has restarted since incarnation (\d+), to which/,
    (d, old) => d.own('cell', { name: 'incarnation' }).at(-1)!.value > +old && [d.trigger.message.incarnation],
  ],
  [
    /^it has restarted, and lost its locks$/,
    (d) => d.own('restart').at(-1)!.timeUs > d.about('deliver', 'Execute')[0]!.timeUs,
  ],
  [
    /^(\S+) asks for the outcome, and it has not voted$/,
    (d, peer) => senders(d.about('deliver', 'DecisionRequest')).includes(peer) && recordsOf(d).length === 0,
  ],
  [
    /^it still lacked a lock after (.+)$/,
    (d, time) =>
      d.own('transaction:accessed', { transaction: d.subject }).length === 0 &&
      d.isAgo(time, d.about('deliver', 'Execute')[0]),
  ],
  [
    /^it had received no Prepare after (.+)$/,
    (d, time) => {
      const { timeUs } = decidedRow(d);
      return (
        d.about('deliver', 'Prepare').every((row) => row.timeUs >= timeUs) &&
        isDuration(time, timeUs - d.about('deliver', 'Execute')[0]!.timeUs)
      );
    },
  ],
  [/^it votes yes only with probability (.+)$/, (d) => !decidedRow(d).refused && [d.options.voteYes]],
  [
    /^withdrawing (\d+) would overdraw account (\S+)$/,
    (d, amount, account) => d.states(decidedRow(d)).before.held[account] < +amount,
  ],
];

const detection: readonly ReasonClaim[] = [
  [
    /^no (?:heartbeat|ping) has arrived since it started/,
    (d) =>
      d.got('Heartbeat Ping', d.row.suspect).every(({ timeUs }) => timeUs < (d.own('restart').at(-1)?.timeUs ?? 0)),
  ],
  [
    /^the last to arrive was (\S+) (\d+), (.+) ago \(configured period (.+), (\S+) (.+)\)$/,
    (d, type, number, time, period, limit, length) => {
      const last = d.got(type, d.row.suspect).at(-1)!;
      return (
        last.message.number === +number &&
        d.isAgo(time, last) &&
        isDuration(period, d.options.period) &&
        isDuration(length, d.options[limit])
      );
    },
  ],
  [
    /^it has (\S+) (\d+), and the next one has another (.+) to arrive \(configured period .+, (\S+) .+\)$/,
    (d, type, number, time, limit) => {
      const last = d.got(type, d.row.suspect).at(-1)!;
      const nextSentUs = (last.message.number + 1) * d.options.period;
      const dueUs = (limit === 'shift' ? nextSentUs : last.timeUs) + d.options[limit];
      return last.message.number === +number && isDuration(time, dueUs - d.row.timeUs);
    },
  ],
  [/^(\S+) (\d+) has arrived$/, ({ trigger: { message } }) => [message.type, message.number]],
  [/^a later one is due$/, ({ row, options }) => (row.message.number + 1) * options.period <= row.timeUs],
  [/^the last ping arrived (.+) ago$/, (d, time) => d.isAgo(time, d.got('Ping', d.row.suspect).at(-1))],
];

function confirmationsOf(d: Decision) {
  const { number, backups, deposed } = d.row.kind === 'cell' ? oldView(d) : d.after;
  const pings = [...backups, deposed]
    .filter((name) => name && !d.after.suspected.includes(name))
    .flatMap((name) => d.got('Ping', name).slice(-1));
  const reports = pings
    .filter(({ message }) => message.view === number)
    .map(({ from, message: { position } }) =>
      position.length === 0
        ? `${from} (log is empty)`
        : `${from} (log ends at entry ${position.length} of view ${position.view})`,
    );
  return [number, list(reports)];
}

const primaryBackup: readonly ReasonClaim[] = [
  [/^it starts view (\d+) without a primary$/, ({ row: { value } }) => value.primary === null && [value.number]],
  [/^(\S+) reports view (\d+), in which it may no longer be the primary$/, (d) => [d.trigger.from, d.after.view]],
  [/^it has seen view (\d+), in which it may no longer be the primary$/, (d) => [d.after.view]],
  [/^a ping has arrived$/, ({ trigger, row }) => trigger.message.type === 'Ping' && trigger.from === row.trusted],
  [/^it suspects (.+)$/, (d, names) => names.split(', ').every((name) => d.after.suspected.includes(name))],
  [/^(\S+) reports that it is stopping$/, ({ trigger }) => trigger.message.leaving === true && [trigger.from]],
  [
    /^(\S+) reports a closed connection$/,
    (d) => d.trigger.message.disconnected.includes(d.row.suspect) && [d.trigger.from],
  ],
  [
    /^(\S+) reports that (.+) caught up$/,
    (d, primary, names) =>
      names.split(', ').every((name) => d.got('Ping', primary).at(-1)!.message.synced.includes(name)),
  ],
  [/^(\S+) asks for a switchover$/, ({ trigger }) => trigger.message.successor !== undefined && [trigger.from]],
  [
    /^failback is set, and the first replica is a backup again$/,
    (d) => d.options.failback && d.before.backups.includes('n1'),
  ],
  [/^(\S+) has not acknowledged view (\d+)$/, ({ before }) => !before.acknowledged && [before.primary, before.number]],
  [
    /^view (\d+) has no backup that is known to be alive$/,
    ({ after }) => after.backups.every((name: string) => after.suspected.includes(name)) && [after.number],
  ],
  [
    /^view (\d+) has no backups, and only a backup can take over$/,
    ({ after, options }) => after.backups.length === 0 && !options.uncleanElection && [after.number],
  ],
  [/^too few replicas have voted for a failover$/, (d) => Boolean(d.options.voting) && d.row.name === 'too-few-votes'],
  [/^view (\d+) is confirmed by (.+)$/, confirmationsOf],
  [/^backups must catch up to rejoin$/, ({ row }) => row.value.backups.length === 0],
  [/^no ping from a live candidate has confirmed view (\d+)$/, (d) => confirmationsOf(d).filter(Boolean)],
  [/^the primary had reached entry (\d+), and maxLag is (\d+)$/, (d) => [d.after.primaryLength, d.options.maxLag]],
  [/^view (\d+) has (.+) as its primary$/, ({ after }) => [after.view, after.primary ?? 'no replica']],
  [/^(\S+) is in view (\d+)$/, (d) => [d.trigger.from, d.after.view]],
  [/^view (\d+) has no backups$/, ({ after }) => after.backups.length === 0 && [after.view]],
  [
    /^(.+) acknowledged it, and (\S+) mode needs (\d+)$/,
    (d) => {
      const { backups } = d.after;
      const { mode, acks } = d.options;
      const roles = d.own('role crash');
      const sinceUs = roles[roles.findLastIndex(({ role }) => role !== 'primary') + 1]!.timeUs;
      const held = d
        .got('ReplicateAck')
        .filter(
          ({ timeUs, from, message }) => timeUs > sinceUs && backups.includes(from) && message.held >= +d.subject,
        );
      return [
        held.length === 0 ? 'no backup' : list(backups.filter((name: string) => senders(held).includes(name))),
        mode,
        { asynchronous: 0, synchronous: backups.length }[mode as string] ?? acks,
      ];
    },
  ],
  [/^minInSync is (\d+), and its view has only (\d+)$/, (d) => [d.options.minInSync, d.after.backups.length + 1]],
  [
    /^minReplicas is (\d+), and fewer backups are in contact$/,
    (d) => d.row.name === 'too-few-in-sync' && [d.options.minReplicas],
  ],
  [/^it relies on a lease of (.+)$/, (d, time) => isDuration(time, d.options.lease)],
  [/^it has no lease, so the value may be stale$/, (d) => d.got('View').every(({ message }) => message.lease === 0)],
];

export const grounds: readonly ReasonClaim[] = [...raft, ...paxos, ...commit, ...detection, ...primaryBackup];

/** Returns the claim that confirms a sentence. A new kind of sentence has none until it gets a check here. */
export function confirm(claims: readonly ReasonClaim[], sentence: string, decision: Decision): ReasonClaim | undefined {
  const claim = claims.find(([pattern]) => pattern.test(sentence));
  if (claim === undefined) return;
  const groups = claim[0].exec(sentence)!.slice(1);
  const truth = claim[1](decision, ...groups);
  return truth === true || (Array.isArray(truth) && truth.join('|') === groups.join('|')) ? claim : undefined;
}
