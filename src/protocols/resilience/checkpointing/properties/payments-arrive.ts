import type { LivenessMonitor, Window, WindowOutcome } from '../../../../core/checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../../../../core/checkers/liveness/property.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import { Books } from './books.ts';

/**
 * The payment counts at the start of a liveness window, indexed by payer and payee, and the time by which all those
 * payments had arrived.
 */
interface Goal {
  readonly paid: readonly (readonly number[])[];
  reachedUs: Microseconds | null;
}

class PaymentsArrive extends Books implements LivenessMonitor {
  /** A view of the run that excludes permanently failed nodes. */
  private readonly remaining: World;
  private readonly goals = new Map<number, Goal>();

  constructor(world: World, remaining: World) {
    super(world);
    this.remaining = remaining;
  }

  begin({ id }: Window): void {
    this.goals.set(id, { paid: this.amounts.map((own) => own.map(({ length }) => length)), reachedUs: null });
    this.update();
  }

  override onMoneyReceived(node: NodeId, payment: { readonly from: NodeId; readonly amount: number }): void {
    super.onMoneyReceived(node, payment);
    if (this.goals.size > 0) this.update();
  }

  private update(): void {
    for (const goal of this.goals.values()) {
      if (goal.reachedUs === null && this.missing(goal) === null) goal.reachedUs = this.remaining.now();
    }
  }

  /** Payments that were rolled back are not required to arrive. */
  private missing({ paid }: Goal): readonly [payer: NodeId, payee: NodeId] | null {
    for (const from of this.remaining.servers) {
      for (const to of this.remaining.servers) {
        const made = Math.min(paid[from]![to]!, this.amounts[from]![to]!.length);
        if (this.received[to]![from]! < made) return [from, to];
      }
    }
    return null;
  }

  end({ id, fromUs }: Window): WindowOutcome {
    this.update();
    const goal = this.goals.get(id)!;
    this.goals.delete(id);
    if (goal.paid.every((own) => own.every((count) => count === 0))) return { kind: 'idle' };
    if (goal.reachedUs !== null) return { kind: 'met', tookUs: goal.reachedUs - fromUs };
    const [payer, payee] = this.missing(goal)!;
    const number = this.received[payee]![payer]! + 1;
    const [from, to] = [this.remaining.nameOf(payer), this.remaining.nameOf(payee)];
    return { kind: 'late', nodes: [payer, payee], message: `${to} has not received payment ${number} from ${from}.` };
  }
}

export const paymentsArrive: LivenessProperty = {
  name: 'payments-arrive',
  about: 'every payment that was made before the liveness window began has arrived, unless it was rolled back',
  source: 'Chandy & Lamport, "Distributed Snapshots", 1985: channels are reliable',
  whyIdle: 'no payments had been made',
  mustLast: true,
  create: ({ world, remaining }) => new PaymentsArrive(world, remaining),
};
