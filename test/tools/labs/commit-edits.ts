/** Changes to the reference solutions of the lab on two-phase commit: mistakes, and designs that are also correct. */
import type { StudentBug } from './student-bugs.ts';

type Edits = StudentBug['edits'];

interface Design {
  readonly name: string;
  readonly edits: Edits;
  /** The solution to edit, if it is not the first one. */
  readonly kind?: 'alternative';
}

interface Mistake extends Design {
  /** A scenario that the mistake must fail, and a pattern for the rules that its feedback may name. */
  readonly scenario: string;
  readonly rule: string;
}

const design = (name: string, ...edits: Edits): Design => ({ name, edits });
const alternative = (name: string, ...edits: Edits): Design => ({ name, edits, kind: 'alternative' });

const failing = (scenario: string, rule: string, designs: readonly Design[]): readonly Mistake[] =>
  designs.map((each) => ({ ...each, scenario, rule }));

const before = (place: string, code: string) => [place, `${code}\n${place}`] as const;
const without = (code: string) => [code, ''] as const;

const STORE_COMMIT = "if (outcome === 'commit') this.committed.set(transaction, true);";
const SEND_DECISION = "this.broadcast({ type: 'Decision', transaction, outcome });";
const SEND_QUERY = "this.broadcast({ type: 'Query', transaction });";
const ABORT_UNKNOWN = "if (!this.states.has(transaction)) this.learn(transaction, 'abort');";
const LEARN_ONCE = "if (this.states.get(transaction) !== 'commit') this.learn(transaction, outcome);";
const SEND_ACK = "this.send(this.coordinator, { type: 'Ack', transaction });";
const REPLY_ABORT = "this.send(from, { type: 'Decision', transaction, outcome: 'abort' })";

/** Runs `action` instead of the 30th query about a transaction. */
const givingUp = (action: string): Edits => [
  before("states = this.disk.map('states');", 'queries = {};'),
  before(
    SEND_QUERY,
    `this.queries[transaction] = (this.queries[transaction] ?? 0) + 1;
    if (this.queries[transaction] === 30) return ${action};`,
  ),
];

/** Decides an outcome once every other participant has said that it is uncertain. */
const guessing = (outcome: string): Edits => [
  before("if (state !== 'prepared')", "if (state === 'prepared') this.send(from, { type: 'Uncertain', transaction });"),
  before(
    'onDecision(',
    `uncertain = {};
    onUncertain(from, { transaction }) {
      this.uncertain[transaction] ??= new Set();
      if (this.uncertain[transaction].add(from).size < this.otherParticipants.length) return;
      if (this.states.get(transaction) === 'prepared') this.learn(transaction, '${outcome}');
    }`,
  ),
];

/** The coordinator deletes a commit once all have acknowledged it. `onDecision` is the participant's handler. */
const forgetting = (...onDecision: readonly string[]): Edits => [
  ['this.learn(transaction, outcome);', onDecision.join('\n')],
  before(
    'onVotingTimeout(',
    `acks = {};
    onAck(from, { transaction }) {
      this.acks[transaction] ??= new Set();
      if (this.acks[transaction].add(from).size === this.participants.length) this.committed.delete(transaction);
    }`,
  ),
];

/** Decides an outcome from a peer without storing it, and runs `action`. */
const fromPeer = (action: string): Edits => [
  before("states = this.disk.map('states');", 'heard = {};'),
  [
    'this.learn(transaction, outcome);',
    `if (_from === this.coordinator) return this.learn(transaction, outcome);
    this.lab.decide(transaction, outcome);
    this.cancelTimer('Query', transaction);
    ${action}`,
  ],
];

export const mistakes: readonly Mistake[] = [
  ...failing('voting-basic', 'validity', [
    design('commits on a majority', ['=== this.participants.length', '> this.participants.length / 2']),
    design('takes a missing vote for a yes', [
      "{\n    this.finish(transaction, 'abort')",
      "{ this.finish(transaction, 'commit')",
    ]),
    design('chooses its own votes', ['this.lab.vote(transaction)', "'yes'"]),
  ]),
  ...failing('voting-basic', 'non-triviality', [design('always aborts', ["if (vote === 'no')", 'if (true)'])]),
  ...failing('voting-basic', 'exception', [design('retries every 150 microseconds', ['150_000', '150'])]),
  ...failing('voting-unreliable', 'validity', [
    design('counts a duplicated vote twice', without('if (!voters.includes(from)) ')),
    design('assumes three participants', ['this.participants.length', '3']),
  ]),
  ...failing('voting-unreliable', 'agreement', [
    design('aborts by timeout after a yes', [SEND_QUERY, "return this.learn(transaction, 'abort');"]),
    design('lets its timeout abort a committed transaction', without("this.cancelTimer('Voting', transaction);")),
  ]),
  ...failing('voting-unreliable', 'termination', [
    design('never asks for a lost decision', without(SEND_QUERY)),
    alternative('never retransmits', without("this.setTimer('Resend', RETRY_US);")),
  ]),
  ...failing('voting-partitions', 'agreement', [
    design('aborts after many queries', ...givingUp("this.learn(transaction, 'abort')")),
  ]),
  ...failing('voting-partitions', 'termination', [design('stops asking after many queries', ...givingUp('undefined'))]),
  ...failing('recovery-coordinator', 'agreement|termination', [
    design('keeps commits in memory', ["this.disk.map('committed')", 'new Map()']),
    design('sends a commit before it is durable', without(SEND_DECISION), before(STORE_COMMIT, SEND_DECISION)),
    design('reports a commit before it is durable', before(STORE_COMMIT, 'this.lab.decide(transaction, outcome);')),
  ]),
  ...failing('recovery-outage', 'termination', [
    design('does not ask again after a restart', ['of uncertain', 'of []']),
    alternative('does not read its log', ['this.log.slice(1, this.log.length)', '[]']),
  ]),
  ...failing('recovery-outage', 'agreement', [
    design('aborts prepared transactions at a restart', [
      'this.onQueryTimeout(transaction)',
      "this.learn(transaction, 'abort')",
    ]),
  ]),
  ...failing('recovery-coordinator', 'termination', [
    alternative('does not log the start of a transaction', before('this.log.append(', "if (phase !== 'voting')")),
  ]),
  ...failing('recovery-participants', 'durable-vote|agreement', [
    design(
      'sends a yes before it is durable',
      before("if (vote === 'yes')", "this.send(from, { type: 'Vote', transaction, vote });"),
    ),
    design('acknowledges a commit before it is durable', ...forgetting(SEND_ACK, LEARN_ONCE)),
  ]),
  ...failing('recovery-participants', 'durable-vote', [
    alternative('keeps a yes in memory', ["this.disk.map('uncertain')", 'new Map()']),
    alternative('votes again on a repeated request', without('!this.uncertain.has(id) && ')),
  ]),
  ...failing('termination-basic', 'termination', [
    design('asks only the coordinator', [SEND_QUERY, "this.send(this.coordinator, { type: 'Query', transaction });"]),
    alternative('asks only one participant', ['this.otherParticipants', 'this.otherParticipants.slice(0, 1)']),
    design('lets a late request erase a commit', [
      'if (this.states.has(transaction)) return;',
      `if (this.states.get(transaction) === 'abort') return;
      if (this.states.has(transaction)) return this.prepare(transaction);`,
    ]),
    alternative('shares only commits', ['=> this.outcomes.has(id)', "=> this.outcomes.get(id) === 'commit'"]),
  ]),
  ...failing('termination-basic', 'agreement', [
    design('commits if all participants are uncertain', ...guessing('commit')),
    design('aborts if all participants are uncertain', ...guessing('abort')),
    design(
      'takes an uncertain peer for an abort',
      before("if (state !== 'prepared')", `if (state === 'prepared') ${REPLY_ABORT};`),
    ),
  ]),
  ...failing('termination-restarts', 'termination', [
    alternative('does not ask its peers after a restart', before('this.onGossipTimeout();', 'if (this.now() === 0)')),
    design('does not pass on an outcome from a peer', ...fromPeer('')),
    design(
      'passes on an outcome from a peer only until it restarts',
      ...fromPeer('this.heard[transaction] = outcome;'),
      ['const state = this', 'const state = this.heard[transaction] ?? this'],
    ),
    alternative('keeps outcomes in memory', ["this.disk.map('outcomes')", 'new Map()']),
  ]),
  ...failing('termination-races', 'agreement', [
    design('says abort before it has voted, and later votes yes', [
      ABORT_UNKNOWN,
      `if (!this.states.has(transaction)) return ${REPLY_ABORT};`,
    ]),
    design(
      'says abort before that is durable',
      before(ABORT_UNKNOWN, `if (!this.states.has(transaction)) ${REPLY_ABORT};`),
    ),
    design('presumes abort while it collects votes', without('if (this.open.has(transaction)) return;')),
  ]),
];

export const correctDesigns: readonly Design[] = [
  design(
    'presumes commit',
    ["committed = this.disk.map('committed')", "uncommitted = this.disk.map('uncommitted')"],
    before('this.open.set(transaction, []);', 'this.uncommitted.set(transaction, true);'),
    ['this.committed.set(transaction, true)', 'this.uncommitted.delete(transaction)'],
    ['this.committed.has(', '!this.uncommitted.has('],
  ),
  design('forgets acknowledged commits', ...forgetting(LEARN_ONCE, SEND_ACK)),
  design('does not force the outcomes that it is told', [
    'this.states.set(transaction, outcome);',
    `if (this.states.has(transaction)) this.states.setUnforced(transaction, outcome);
    else this.states.set(transaction, outcome);`,
  ]),
  design('does not store a no', [
    "else this.learn(transaction, 'abort');",
    "else this.lab.decide(transaction, 'abort');",
  ]),
  design('has the shortest timeouts', ['100_000', '50_000'], ['150_000', '50_000']),
  design(
    'has the longest timeouts, and only polls',
    ['100_000', '500_000'],
    ['150_000', '500_000'],
    without(SEND_DECISION),
  ),
  design('asks its peers long before the coordinator times out', ['100_000', '500_000'], ['150_000', '50_000']),
  alternative('retransmits often', ['500_000', '50_000']),
];
