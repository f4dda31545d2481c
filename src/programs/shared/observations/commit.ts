// The properties of atomic commit take their facts from the built-in protocols' logs and messages. Here, programs supply them.

import type { Decided } from '../../../core/checkers/atomic-commit.ts';
import { areInTouch } from '../../../core/checkers/liveness/in-touch.ts';
import type { Window, WindowOutcome } from '../../../core/checkers/liveness/monitor.ts';
import type { PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Vote } from '../../../protocols/commit/shared/messages.ts';
import type { OfTransaction } from '../../../protocols/commit/shared/observations.ts';
import { AbortValidity, abortValidity } from '../../../protocols/commit/shared/properties/abort-validity.ts';
import { agreement } from '../../../protocols/commit/shared/properties/agreement.ts';
import { commitValidity } from '../../../protocols/commit/shared/properties/commit-validity.ts';
import { Ledger } from '../../../protocols/commit/shared/properties/ledger.ts';
import { stability } from '../../../protocols/commit/shared/properties/stability.ts';
import { type Doubt, Termination } from '../../../protocols/commit/shared/properties/termination.ts';
import { isReported } from './kinds.ts';
import { whenReported } from './per-group.ts';

type Begun = OfTransaction & { readonly participants?: readonly NodeId[] };
type Voted = Pick<Vote, 'transaction' | 'vote'>;

class ReportedLedger extends Ledger {
  onTransactionBegun(_node: NodeId, { transaction, participants = [] }: Begun): void {
    for (const node of participants) this.include(node, transaction);
  }

  onTransactionVoted(node: NodeId, { transaction, vote }: Voted): void {
    // A participant that has finished and forgotten a transaction answers a repeated request with no.
    if (this.entryOf(transaction).votes[node] !== undefined) return;
    this.include(node, transaction);
    this.vote(node, transaction, vote);
    if (vote === 'no') this.confirm(node, transaction, 'abort');
    this.notify();
  }

  override onTransactionDecided(node: NodeId, { transaction, outcome }: Decided): void {
    this.confirm(node, transaction, outcome);
  }

  private include(node: NodeId, transaction: string): void {
    const { participants } = this.entryOf(transaction);
    if (!participants.includes(node)) participants.push(node);
  }
}

/** A program's timeouts and rollbacks are invisible, so it names them as the `cause` of an abort. */
class ReportedAborts extends AbortValidity {
  override onTransactionDecided(node: NodeId, decided: Decided): void {
    if ('cause' in decided) this.waive(decided.transaction);
    else super.onTransactionDecided(node, decided);
  }
}

const facts = (context: PropertyContext) => context.shared('commit ledger', (world) => new ReportedLedger(world));

const reportedAborts = whenReported(abortValidity, ['transaction:begun', 'transaction:voted', 'transaction:decided'], {
  facts,
  create: (context) => new ReportedAborts(context),
  sees: (observation) => isReported(observation) || ['crash', 'pause', 'resume'].includes(observation.kind),
});

export const commitProperties: readonly PropertyDefinition[] = [
  whenReported(agreement, ['transaction:decided'], { facts }),
  whenReported(commitValidity, ['transaction:begun', 'transaction:voted', 'transaction:decided'], { facts }),
  { ...reportedAborts, isOnlyIfListed: true },
  whenReported(stability, ['transaction:decided'], { facts }),
];

/** A participant is in doubt from its first yes until it reports a decision, whatever its disk holds. */
export class ReportedTermination extends Termination {
  private readonly coordinators = new Map<string, NodeId>();
  /** The pairs of a node and a transaction on which it has voted or decided. */
  private readonly known = new Set<string>();
  private reportsDecisions = false;
  private endUs = Number.POSITIVE_INFINITY;

  override onTransactionBegun(node: NodeId, { transaction }: Begun): void {
    this.coordinators.set(transaction, node);
  }

  onTransactionVoted(node: NodeId, { transaction, vote }: Voted): void {
    const key = `${node} ${transaction}`;
    const coordinator = this.coordinators.get(transaction) ?? node;
    if (vote === 'yes' && !this.known.has(key)) this.doubt(node, { transaction, coordinator, participants: [] });
    this.known.add(key);
  }

  override onTransactionDecided(node: NodeId, decided: Decided): void {
    this.reportsDecisions = true;
    this.known.add(`${node} ${decided.transaction}`);
    super.onTransactionDecided(node, decided);
  }

  override onAppend(): void {}

  override onCrash(): void {}

  onEnd(): void {
    this.endUs = Math.min(this.endUs, this.world.now());
  }

  override end(window: Window): WindowOutcome {
    const outcome = super.end(window);
    if (!this.reportsDecisions) return { kind: 'idle' };
    return outcome.kind === 'idle' && this.hasDecided ? { ...outcome, kind: 'met', tookUs: 0 } : outcome;
  }

  /** Under load, some transaction is always in doubt, so the extra time waits only for those of the run. */
  protected override mustDecide({ node, transaction, coordinator, votedUs }: Doubt): boolean {
    const { world } = this;
    const needed = this.coordinators.has(transaction) ? [node, coordinator] : world.servers;
    return votedUs <= this.endUs && needed.every((site) => world.isUp(site) && areInTouch(world, node, site));
  }
}
