import { instant } from '../base/text/quantities.ts';
import { stringifyExact } from '../models/exact-json.ts';
import type { LateResponse, Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import { type PropertyContext, type PropertyDefinition, RESPONSES } from './property.ts';

class UniqueIds implements Listener {
  private readonly context: PropertyContext;
  private readonly given = new Map<string, { readonly node: NodeId; readonly atUs: number }>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'ok') this.onOk(client, response);
  }

  onOk(client: NodeId, { value }: Observations['ok']): void {
    const { world, violate } = this.context;
    const id = value === undefined ? 'nothing' : stringifyExact(value);
    const first = this.given.get(id);
    const atUs = world.now();
    if (first === undefined) this.given.set(id, { node: client, atUs });
    else {
      const [one, other] = [first.node, client].map((node) => world.nameOf(node));
      const message = `${one} and ${other} both received the ID ${id}, first at ${instant(first.atUs)}.`;
      violate([first.node, client], message, atUs, () => [first, { node: client, atUs }]);
    }
  }
}

export const uniqueIds: PropertyDefinition = {
  name: 'unique-ids',
  about: 'No ID is returned more than once, to the same client or to different clients.',
  source: 'Maelstrom, doc/workloads.md, "Unique-ids"',
  subject: RESPONSES,
  create: (context) => new UniqueIds(context),
};
