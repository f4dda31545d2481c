import type { Moment, PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Reply } from '../../../../core/models/client.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Checkpoint } from '../checkpoint.ts';

interface Output extends Moment {
  readonly client: NodeId;
  readonly number: number;
}

/** Checks each reply against earlier replies, and each recovery against the latest result that clients have seen. */
class OutputOnce implements Listener {
  private readonly context: PropertyContext;
  /** The pending operation of each session. */
  private readonly open = new Map<number, Observations['invoke']>();
  /** For each account, the request to which each receipt number was issued, in the form `session sequence`. */
  private readonly receipts = new Map<string, string[]>();
  /** The highest receipt number that any client has seen for each account. */
  private readonly latest = new Map<string, Output>();

  /** The checkpoints that each process has deleted but that may still be on its disk. */
  private readonly deleted: number[][];

  constructor(context: PropertyContext) {
    this.context = context;
    this.deleted = eachOf(context.world.servers, () => []);
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    if (name === 'checkpoints' && value === undefined) this.deleted[node]!.push(Number(key));
  }

  onInvoke(_client: NodeId, operation: Observations['invoke']): void {
    this.open.set(operation.process, operation);
  }

  onInfo(_client: NodeId, { process }: Observations['info']): void {
    this.open.delete(process);
  }

  onSend(node: NodeId, client: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reply') return;
    const { session, sequence, result } = message as Reply;
    const asked = this.open.get(session);
    if (result.outcome !== 'ok' || asked === undefined || asked.sequence !== sequence) return;
    const { f, key: account } = asked;
    const number = result.value as number;
    const told = { node, atUs: this.context.world.now(), client, number };
    if (number > 0 && this.context.options?.method === 'coordinated') this.checkCommitted(account, told);
    if (f === 'pay') this.checkReceipt(account, told, `${session} ${sequence}`);
    if (number > (this.latest.get(account)?.number ?? 0)) this.latest.set(account, told);
  }

  /** Checks that every process has persisted a checkpoint that includes the reported payment. */
  private checkCommitted(account: string, { node, atUs, client, number }: Output): void {
    const { world } = this.context;
    const disks = world.servers.map((each) => world.diskOf(each).map<Checkpoint, number>('checkpoints'));
    this.deleted[node] = this.deleted[node]!.filter((checkpoint) => disks[node]!.durable(checkpoint) !== undefined);
    for (const checkpoint of [...this.deleted[node], ...disks[node]!.keys()]) {
      const count = disks[node]!.durable(checkpoint)?.till.payments[account] ?? 0;
      if (count >= number && disks.every((disk) => disk.durable(checkpoint) !== undefined)) return;
    }
    const told = `${world.nameOf(node)} told ${world.nameOf(client)} about payment ${number} from account ${account}`;
    this.context.violate(
      [node, client],
      `${told} before all processes had saved a checkpoint that includes the payment.`,
      atUs,
    );
  }

  private checkReceipt(account: string, { node, atUs, client, number }: Output, request: string): void {
    const { world } = this.context;
    const given = this.receipts.getOrInsert(account, []);
    given[number] ??= request;
    if (given[number] === request) return;
    this.context.violate(
      [node, client],
      `${world.nameOf(node)} gave ${world.nameOf(client)} receipt ${number} for account ${account}, ` +
        `but that receipt was already issued for a different payment.`,
      atUs,
    );
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    if (role !== 'running') return;
    const { world } = this.context;
    const payments = world.statusOf(node)?.payments as Readonly<Record<string, number>> | undefined;
    if (payments === undefined) return;
    for (const [account, told] of this.latest) {
      const count = payments[account] ?? 0;
      if (told.node !== node || count >= told.number) continue;
      const [name, client] = [world.nameOf(node), world.nameOf(told.client)];
      // The violation is reported at the time of the premature reply, because the crash only exposed the error.
      this.context.violate(
        [node, told.client],
        `${name} told ${client} about payment ${told.number} from account ${account} too early. ` +
          `After recovery, the account's payment count is ${count}.`,
        told.atUs,
        () => [told, { node, atUs: world.now() }],
      );
      return;
    }
  }
}

export const outputOnce: PropertyDefinition = {
  name: 'output-once',
  about: 'A result that was reported to a client is never rolled back, so no receipt is issued twice.',
  source:
    'Elnozahy, Alvisi, Wang & Johnson, "A Survey of Rollback-Recovery Protocols in Message-Passing Systems", 2002: the output commit problem',
  create: (context) => new OutputOnce(context),
};
