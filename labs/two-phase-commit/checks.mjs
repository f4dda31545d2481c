// The checks of this lab. Grading uses the lab's own copy of this file.
import { defineProtocol } from 'splitbrain';
import { Ledger } from './ledger.mjs';

const source = 'Bernstein, Hadzilacos & Goodman 1987, chapter 7';

/** A younger transaction may still be in progress when the run ends. */
const LEAST_AGE_US = 3_000_000;
/** The time that servers get to recover from the faults, before new transactions must commit. */
const RECOVERY_US = 1_000_000;

const eventOf = (node, events) => events.find((event) => event.node === node);
const remembered = (events) => events.filter(({ mayBeLost }) => !mayBeLost);
const momentsOf = (events) => events.map(({ node, atUs }) => ({ node, atUs }));

// Each rule takes a transaction and the ledger. It returns a message and the events to show, or null if it holds.

function agreement({ name, commit, abort }, { world }) {
  if (commit.length === 0 || abort.length === 0) return null;
  const [earlier, later] = [commit[0], abort[0]].sort((a, b) => a.atUs - b.atUs);
  const other = earlier.node === later.node ? 'it' : world.nameOf(earlier.node);
  const message = `${world.nameOf(later.node)} decided to ${later.kind} transaction ${name}, but ${other} had decided to ${earlier.kind} it.`;
  return { message, events: [earlier, later] };
}

function validity({ name, yes, no, commit }, { world, participants }) {
  if (commit.length === 0) return null;
  const decision = `${world.nameOf(commit[0].node)} decided to commit transaction ${name}`;
  const refusal = no.find(({ node }) => !eventOf(node, yes));
  if (refusal)
    return { message: `${decision}, but ${world.nameOf(refusal.node)} had voted no.`, events: [refusal, commit[0]] };
  const silent = participants.find((node) => !eventOf(node, yes));
  if (silent === undefined) return null;
  return { message: `${decision} before ${world.nameOf(silent)} had voted.`, events: [commit[0]] };
}

function durableVote({ name, yes, no, commit }, { world }) {
  const second = no.find(({ node }) => eventOf(node, yes));
  if (commit.length === 0 || !second) return null;
  const message =
    `${world.nameOf(second.node)} voted yes on transaction ${name}, restarted and voted no, but the transaction committed. ` +
    'Store a yes before sending it, and use the stored vote from then on.';
  return { message, events: [eventOf(second.node, yes), second, commit[0]] };
}

function termination({ name, yes, no, commit, abort }, { world, coordinator }) {
  const decisions = [...commit, ...abort];
  const obliged = commit.length > 0 ? world.servers : remembered(yes).map(({ node }) => node);
  const undecided = obliged.filter((node) => world.isUp(node) && !eventOf(node, decisions));
  if (undecided.includes(coordinator)) {
    const message =
      `${world.nameOf(commit[0].node)} decided to commit transaction ${name}, but the coordinator has not. ` +
      'The coordinator must store a commit before sending it, and call this.lab.decide.';
    return { message, events: [commit[0]] };
  }
  for (const node of undecided) {
    const reaches = (other) => world.isUp(other) && !world.isBlocked(node, other) && !world.isBlocked(other, node);
    const informed = remembered([...decisions, ...no]).find((event) => reaches(event.node));
    const waiting = `${world.nameOf(node)} has not decided transaction ${name}`;
    const votes = yes.filter((event) => event.node === node);
    if (informed) {
      const knowledge = informed.kind === 'no' ? 'voted no' : `decided to ${informed.kind} it`;
      const message = `${waiting}, although it can reach ${world.nameOf(informed.node)}, which ${knowledge}.`;
      return { message, events: [...votes, informed] };
    }
    if (reaches(coordinator))
      return { message: `${waiting}, although the coordinator is up and reachable.`, events: [...votes, ...commit] };
  }
  return null;
}

function nonTriviality({ name, begunUs, no, commit, abort }, { world, coordinator }) {
  if (no.length > 0 || commit.length > 0) return null;
  const result = abort.length > 0 ? `${world.nameOf(abort[0].node)} decided to abort` : 'No server decided';
  const message = `${result} transaction ${name}, which must commit: it met no fault, and no participant voted no.`;
  return { message, events: [{ node: coordinator, atUs: begunUs }, ...abort.slice(0, 1)] };
}

const nodesOf = (events) => [...new Set(events.map(({ node }) => node))];

/** A property that applies its rule after each vote and decision. */
function always(name, about, rule) {
  const create = ({ world, shared, violate }) => {
    const ledger = shared('ledger', () => new Ledger(world));
    const check = (_node, { transaction }) => {
      const broken = rule(ledger.transaction(transaction), ledger);
      if (broken) violate(nodesOf(broken.events), broken.message, world.now(), () => momentsOf(broken.events));
    };
    return { onTransactionVoted: check, onTransactionDecided: check };
  };
  return { name, about, source, create };
}

/** Applies a rule at the deadline, to the transactions that are old enough. */
class Deadline extends Ledger {
  constructor(world, rule, covers) {
    super(world);
    this.rule = rule;
    this.covers = covers;
  }

  begin() {}

  end({ fromUs, toUs }) {
    const isDue = ({ begunUs }) => begunUs <= toUs - LEAST_AGE_US && this.covers(begunUs - fromUs);
    const due = [...this.transactions.values()].filter(isDue);
    if (due.length === 0) return { kind: 'idle' };
    for (const transaction of due) {
      const broken = this.rule(transaction, this);
      if (broken)
        return {
          kind: 'late',
          nodes: nodesOf(broken.events),
          message: broken.message,
          evidence: momentsOf(broken.events),
        };
    }
    const decidedUs = due.flatMap(({ commit, abort }) => [...commit, ...abort]).map(({ atUs }) => atUs);
    return { kind: 'met', tookUs: Math.max(fromUs, ...decidedUs) - fromUs };
  }
}

/** @param covers whether the rule applies to a transaction that began this long after the end of the faults */
function eventually(name, about, rule, covers = () => true) {
  const whyIdle = 'no transaction began in time; the coordinator must extend BaseCoordinator';
  return { name, about, source, whyIdle, create: ({ world }) => new Deadline(world, rule, covers) };
}

/** Declares a timer for each `on…Timeout` method, so that students can add their own. */
function timersOf(prototype) {
  if (!prototype) return {};
  const names = Object.getOwnPropertyNames(prototype).flatMap((name) => /^on(.+)Timeout$/.exec(name)?.[1] ?? []);
  return { ...timersOf(Object.getPrototypeOf(prototype)), ...Object.fromEntries(names.map((name) => [name, true])) };
}

export function defineCommit(coordinator, participant) {
  return defineProtocol({
    name: 'two-phase-commit-lab',
    about: 'Your implementation of two-phase commit.',
    source,
    node: { coordinator, participant },
    nodes: 3,
    roles: { coordinator: 1, participant: 3 },
    countedRole: 'participant',
    singleRoles: ['coordinator'],
    receives: {},
    timers: { ...timersOf(coordinator.prototype), ...timersOf(participant.prototype) },
    options: {
      busyFor: { kind: 'duration', about: 'How long transactions begin at the full rate.', default: '2s' },
    },
    properties: [
      always('validity', 'A transaction commits only after every participant has voted yes.', validity),
      always('durable-vote', 'No participant takes back a yes on which a commit relies.', durableVote),
      always('agreement', 'All decisions on a transaction are the same.', agreement),
    ],
    liveness: [
      eventually('termination', 'A server decides if it can learn the outcome.', termination),
      {
        ...eventually(
          'non-triviality',
          'A transaction commits if it meets no fault and no participant votes no.',
          nonTriviality,
          (afterFaultsUs) => afterFaultsUs >= RECOVERY_US,
        ),
        // A wrong abort is a wrong result, and not a stall.
        awaitsNoMessage: true,
      },
    ],
    survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'heal', 'message'],
  });
}
