import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { AckEpoch } from '../messages.ts';

/** The messages with which a follower acknowledges its leader. */
const ACKNOWLEDGEMENTS: readonly string[] = ['AckEpoch', 'AckNewLeader', 'Ack', 'Pong'];

/** The latest epoch that a server has promised, and the leader that received the promise. */
interface Promised {
  readonly epoch: number;
  readonly leader: NodeId | null;
  readonly atUs: Microseconds;
}

class EpochPromiseKept implements Listener {
  private readonly context: PropertyContext;
  private readonly promised: Promised[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.promised = eachOf(context.world.servers, () => ({ epoch: 0, leader: null, atUs: 0 }));
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    const { epoch } = this.promised[node]!;
    if (name !== 'acceptedEpoch' || (value as number) >= epoch) return;
    reportViolation(this.context, [node], {
      text: `${this.context.world.nameOf(node)} accepted epoch ${value} after promising epoch ${epoch}.`,
      epochs: [Number(value), epoch],
    });
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    const isPromise = type === 'AckEpoch' && (message as AckEpoch).isNew;
    // A server that proposes an epoch implicitly promises it to itself.
    if (!isPromise && type !== 'LeaderInfo' && !ACKNOWLEDGEMENTS.includes(type)) return;
    const { epoch } = message as AckEpoch;
    const known = this.promised[from]!;
    if (epoch < known.epoch) {
      this.report(from, to, known, `acknowledged epoch ${epoch} to ${this.context.world.nameOf(to)}`);
    } else if (isPromise || type === 'LeaderInfo') {
      this.promise(from, to, epoch, isPromise ? to : from);
    }
  }

  private promise(from: NodeId, to: NodeId, epoch: number, leader: NodeId): void {
    const { world } = this.context;
    const known = this.promised[from]!;
    if (epoch === known.epoch && leader !== known.leader) {
      this.report(from, to, known, `promised it to ${world.nameOf(leader)} as well`);
    }
    if (epoch > known.epoch) this.promised[from] = { epoch, leader, atUs: world.now() };
    const { durable } = world.diskOf(from).cell('acceptedEpoch', 0);
    if (durable >= epoch) return;
    reportViolation(this.context, [from], {
      text:
        `${world.nameOf(from)} promised epoch ${epoch} to ${world.nameOf(leader)} while its durable epoch was ` +
        `${durable}, so it could promise the same epoch again after a crash.`,
      epochs: [epoch],
    });
  }

  private report(from: NodeId, to: NodeId, { epoch, leader, atUs }: Promised, what: string): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [from, to],
      {
        text: `${world.nameOf(from)} promised epoch ${epoch} to ${leader === from ? 'itself' : world.nameOf(leader!)}, and then ${what}.`,
        epochs: [epoch],
      },
      world.now(),
      () => [
        { node: from, atUs },
        { node: from, atUs: world.now() },
      ],
    );
  }
}

export const epochPromiseKept: PropertyDefinition = {
  name: 'epoch-promise-kept',
  about:
    'A server promises each epoch to only one leader and never acknowledges an earlier epoch afterwards, even across restarts.',
  source: 'Junqueira, Reed & Serafini 2011, phase 1',
  create: (context) => new EpochPromiseKept(context),
};
