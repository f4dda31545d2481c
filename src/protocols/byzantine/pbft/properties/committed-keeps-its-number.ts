import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import { digestOf } from '../certificates.ts';
import type { Certificate, Digest, Order } from '../messages.ts';
import type { ViewHeld } from '../replica.ts';

/** The first commit of a sequence number. */
interface First {
  readonly node: NodeId;
  readonly atUs: Microseconds;
  readonly digest: Digest;
  /** The view of the prepared certificate, or the replica's current view if it learned of the commit from its peers. */
  readonly view: number;
}

class CommittedKeepsItsNumber implements Listener {
  private readonly context: PropertyContext;
  private readonly first = new Map<number, First>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onCommit(node: NodeId, { index }: Observations['commit']): void {
    if (this.first.has(index)) return;
    const { world } = this.context;
    const disk = world.diskOf(node);
    const done = disk.log<{ readonly order: Order | null }>('executed').at(index);
    if (done === undefined) return;
    const certificate = disk.map<Certificate, number>('prepared').get(index);
    const view =
      certificate?.proposal.statement.content.view ??
      disk.cell<ViewHeld>('view', { number: 0, isEntered: true }).value.number;
    this.first.set(index, { node, atUs: world.now(), digest: digestOf(done.order), view });
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    const first = this.first.get(key as number);
    if (name !== 'prepared' || value === undefined || first === undefined) return;
    const { view, digest } = (value as Certificate).proposal.statement.content;
    // Only a different request in a later view is a violation. A request that was prepared in an earlier view may have
    // been replaced before it committed.
    if (digest === first.digest || view <= first.view) return;
    const { world } = this.context;
    const atUs = world.now();
    reportViolation(
      this.context,
      [first.node, node],
      {
        text:
          `${world.nameOf(node)} prepared a request with sequence number ${key} in view ${view}, ` +
          `but ${world.nameOf(first.node)} had committed a different request with that number.`,
        epochs: [view],
      },
      atUs,
      () => [first, { node, atUs }],
    );
  }
}

export const committedKeepsItsNumber: PropertyDefinition = {
  name: 'committed-keeps-its-number',
  about:
    'Once an honest replica commits a request, no honest replica prepares a different request with that sequence number in a later view.',
  source:
    'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, section 4.5.1: requests that commit in different views',
  create: (context) => new CommittedKeepsItsNumber(context),
};
