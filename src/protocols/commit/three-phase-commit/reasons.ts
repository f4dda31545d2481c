import { transactionName } from '../../../core/base/text/transaction-name.ts';
import {
  type Explainer,
  type ExplainerContext,
  type Handler,
  labelOf,
  namesOf,
  notable,
  perServer,
  type Reason,
  routine,
  wait,
} from '../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../core/protocol/picture.ts';
import { transactionOf } from '../shared/interrupted.ts';
import type { State, Vote } from '../shared/messages.ts';
import { commitExplainers, decisionIn } from '../shared/reasons.ts';

/** Explains the third phase and the termination protocol. Every other decision is made as in two-phase commit. */
export function threePhaseExplainers(context: ExplainerContext): readonly Explainer[] {
  const { roles, servers } = context;
  const create = (name: string) =>
    roles[servers.indexOf(name)] === 'coordinator' ? new PreCommitReasons() : new TerminationReasons(name, servers);
  return [perServer(create, context), ...commitExplainers(context)];
}

/** The sites that must acknowledge a PreCommit or a PreAbort before its sender decides. */
class Acknowledgements {
  private readonly asked = new Set<unknown>();
  private readonly received = new Set<unknown>();
  private type = '';

  get isAwaited(): boolean {
    return this.asked.size > 0;
  }

  follow({ kind, message, from, to }: PicturedEvent): void {
    const type = (message as { readonly type: string } | undefined)?.type;
    if (kind === 'send' && (type === 'PreCommit' || type === 'PreAbort')) {
      this.type = type;
      this.asked.add(to);
    }
    if (kind === 'deliver' && type === `${this.type}Ack`) this.received.add(from);
  }

  describe(): string {
    const missing = [...this.asked.difference(this.received)];
    if (missing.length === 0) return `${namesOf(this.asked)} acknowledged its ${this.type}`;
    return `${namesOf(missing)} did not acknowledge its ${this.type} in time, and may have crashed`;
  }
}

interface Coordinated {
  readonly yesVotes: Set<unknown>;
  readonly acknowledgements: Acknowledgements;
}

class PreCommitReasons {
  private readonly transactions = new Map<string, Coordinated>();

  explain(event: PicturedEvent, { trigger }: Handler): Reason | undefined {
    if (event.kind === 'crash') this.transactions.clear();
    const name = transactionOf(event);
    if (name === undefined) return;
    const { yesVotes, acknowledgements } = this.transactions.getOrInsertComputed(name, () => ({
      yesVotes: new Set(),
      acknowledgements: new Acknowledgements(),
    }));
    const wasAwaited = acknowledgements.isAwaited;
    acknowledgements.follow(event);
    switch (labelOf(event)) {
      case 'deliver Vote':
        if ((event.message as Vote).vote === 'yes') yesVotes.add(event.from);
        return;
      case 'send PreCommit':
        if (wasAwaited) return;
        return routine('third phase', `sends PreCommit for ${transactionName(name)}`, `${namesOf(yesVotes)} voted yes`);
      case 'send DecisionRequest':
        return wait(
          'recovery',
          `asks for the outcome of ${transactionName(name)}`,
          'it has restarted, and its log has no decision',
        );
      case 'transaction:decided':
        if (!wasAwaited || labelOf(trigger) === 'deliver Decision') return;
        return routine('commit', decisionIn(event), acknowledgements.describe());
      default:
        return;
    }
  }
}

/** What a participant knows about one transaction since it last started. */
interface Doubt {
  /** The responses to its latest inquiry, or null before the first inquiry. */
  states: Map<string, State> | null;
  askedUs?: number;
  /** The participant whose PreAbort it has acknowledged, or itself. */
  abortLeader?: unknown;
  isLeading?: boolean;
  isDecided?: boolean;
  readonly acknowledgements: Acknowledgements;
}

class TerminationReasons {
  private readonly name: string;
  private readonly servers: readonly string[];
  private readonly doubts = new Map<string, Doubt>();

  constructor(name: string, servers: readonly string[]) {
    this.name = name;
    this.servers = servers;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { trigger, rest, leadsTo } = handler;
    const label = labelOf(event);
    if (label === 'crash') this.doubts.clear();
    // A mark does not name its transaction, but the next write or message does.
    const name = event.kind === 'mark' ? rest().map(transactionOf).find(Boolean) : transactionOf(event);
    if (name === undefined) return;
    const doubt = this.doubts.getOrInsertComputed(
      name,
      (): Doubt => ({ states: null, acknowledgements: new Acknowledgements() }),
    );
    doubt.acknowledgements.follow(event);
    switch (label) {
      case 'deliver PreCommit':
        if (leadsTo('append'))
          return routine('pre-commit', `pre-commits ${transactionName(name)}`, `${event.from} sent PreCommit`);
        if (doubt.abortLeader === undefined || doubt.isDecided || stateIn(name, handler) !== 'uncertain') return;
        return notable(
          'late pre-commit',
          `ignores PreCommit for ${transactionName(name)}`,
          `${doubt.abortLeader} has begun to abort`,
        );
      case 'deliver PreAbort':
        if (doubt.isDecided || stateIn(name, handler) !== 'uncertain') return;
        doubt.abortLeader = event.from;
        return routine('pre-abort', `acknowledges PreAbort for ${transactionName(name)}`, 'it is uncertain');
      case 'deliver State':
        doubt.states?.set(String(event.from), event.message as State);
        return;
      case 'send DecisionRequest':
        return this.inquire(name, doubt, event, handler);
      case 'mark terminated-by-commit':
      case 'mark terminated-by-abort': {
        const outcome = event.name === 'terminated-by-commit' ? 'commit' : 'abort';
        doubt.isLeading = true;
        if (outcome === 'abort') doubt.abortLeader = this.name;
        const because = `it is ${stateIn(name, handler) ?? 'in doubt'}, and ${reportsOf(doubt)}`;
        return notable('termination', `leads the termination protocol to ${outcome} ${transactionName(name)}`, because);
      }
      case 'transaction:decided': {
        const { acknowledgements, isLeading } = doubt;
        doubt.isDecided = true;
        if (!isLeading || labelOf(trigger) === 'deliver Decision') return;
        const because = acknowledgements.isAwaited
          ? acknowledgements.describe()
          : 'it leads the termination protocol, and has no other participant to wait for';
        return notable('resolution', decisionIn(event), because);
      }
      default:
        return;
    }
  }

  private inquire(name: string, doubt: Doubt, { timeUs }: PicturedEvent, handler: Handler): Reason | undefined {
    if (doubt.askedUs === timeUs) return;
    const state = stateIn(name, handler) ?? 'in doubt';
    const reason =
      doubt.states === null
        ? wait(
            'inquiry',
            `asks all sites for their states in ${transactionName(name)}`,
            `it is ${state}, and has no decision`,
          )
        : wait('blocked', `must wait for the outcome of ${transactionName(name)}`, this.whyWaiting(doubt));
    doubt.askedUs = timeUs;
    doubt.states = new Map();
    return reason;
  }

  private whyWaiting(doubt: Doubt): string {
    const states = [...doubt.states!];
    const coordinator = states.find(([, { state }]) => state === 'coordinating')?.[0];
    if (coordinator !== undefined) return `${coordinator} is still coordinating`;
    const survivors = states.filter(([, { recovered }]) => !recovered).map(([site]) => site);
    const leader = this.servers.find((site) => survivors.includes(site));
    if (leader !== undefined) return `it leaves the termination protocol to ${leader}`;
    return `it has restarted and may have missed a decision, and ${reportsOf(doubt)}`;
  }
}

/** Returns the state of a participant that is in doubt, from the last record of the transaction in its log. */
function stateIn(name: string, { disk }: Handler): 'uncertain' | 'pre-committed' | undefined {
  const log = (disk?.log ?? []) as readonly ({ readonly transaction: string; readonly record: string } | undefined)[];
  const record = log.findLast((entry) => entry?.transaction === name)?.record;
  if (record === 'pre-commit') return 'pre-committed';
  return record === 'prepared' ? 'uncertain' : undefined;
}

function reportsOf({ states }: Doubt): string {
  const reports = [...(states ?? [])].map(
    ([site, { state, recovered }]) => `${site} is ${state}${recovered ? ' after a restart' : ''}`,
  );
  return reports.length === 0 ? 'no other site has responded' : namesOf(reports);
}
