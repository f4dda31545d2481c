import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Claim, Held } from '../messages.ts';

/**
 * A claim records which coordinator may choose a write's version. This checker compares each claim that a replica
 * reports with the replica's disk and earlier reports.
 */
class OneClaimPerWrite implements Listener {
  private readonly context: PropertyContext;
  /** The last write claim that each replica reported for each session. */
  private readonly said = new Map<string, Claim>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Held') return;
    const { claim, session } = message as Held;
    if (claim === null || session === null) return;
    const { world } = this.context;
    const durable = world.diskOf(from).map<Claim, number>('claims').durable(session);
    const before = this.said.get(`${from} ${session}`);
    this.said.set(`${from} ${session}`, claim);
    const write = commandName({ session, sequence: claim.sequence });
    const [replica, coordinator] = [from, claim.coordinator].map((node) => world.nameOf(node));
    const isOther = before?.sequence === claim.sequence && before.operation !== claim.operation;
    if (isOther && before.number === null && claim.number === null) {
      this.report(
        from,
        `${replica} named ${coordinator} as the coordinator of ${write}, but had already named ${world.nameOf(before.coordinator)}.`,
      );
    } else if ((durable?.sequence ?? 0) < claim.sequence) {
      this.report(
        from,
        `${replica} named ${coordinator} as the coordinator of ${write} before persisting the claim, so it could name a different node after a crash.`,
      );
    }
  }

  private report(node: NodeId, message: string): void {
    const now = { node, atUs: this.context.world.now() };
    this.context.violate([node], message, now.atUs, () => [now]);
  }
}

export const oneClaimPerWrite: PropertyDefinition = {
  name: 'one-claim-per-write',
  about:
    'A replica grants the claim on a write (the right to choose its version) to only one coordinator, even across restarts. It persists the claim before reporting it.',
  source: 'none published; specific to this implementation',
  create: (context) => new OneClaimPerWrite(context),
};
