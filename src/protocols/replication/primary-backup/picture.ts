import { plural } from '../../../core/base/text/quantities.ts';
import type { Reply, Request } from '../../../core/models/client.ts';
import type { Model } from '../../../core/models/model.ts';
import { replicationNarrator } from '../../../core/protocol/narrators.ts';
import type {
  ClusterPainter,
  ClusterPicture,
  PictureContext,
  PicturedEvent,
  PicturedNode,
  PictureText,
} from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { answered, colouredBy, describeCommand, entryOfEpoch, listed } from '../../../core/protocol/picture-labels.ts';
import type { Entry } from './messages.ts';

/** Replicas report `view` and `committed`, and the view service reports `number`, `acknowledged` and `suspected`. */
type State = {
  readonly view?: number;
  readonly committed?: number;
  readonly number?: number;
  readonly acknowledged?: boolean;
  readonly suspected?: readonly string[];
  readonly primary?: string | null;
  readonly backups: readonly string[];
};
type Replica = PicturedNode<State>;

/** A client's write, and the log positions at which replicas have appended it. */
interface Write {
  readonly id: string;
  readonly indexes: Set<number>;
}

const idOf = ({ session, sequence }: Pick<Request, 'session' | 'sequence'>) => `${session}/${sequence}`;
const entryAt = (replica: Replica, index: number) => replica.durable('log', index) as Entry | undefined;

/** Compares the replicas' disks with each other and with the writes that were acknowledged to clients. */
class ReplicationPainter implements ClusterPainter<State> {
  private readonly model: Model | undefined;
  private readonly writes = new Map<string, Write>();
  private readonly acknowledged = new Set<Write>();
  /** The acknowledged writes that are not known to be on the disks of both the primary and a second replica. */
  private unconfirmed = new Set<Write>();
  private lastPrimary: string | null = null;

  constructor({ options }: PictureContext) {
    this.model = options.model as Model | undefined;
  }

  onEvent({ kind, name, index, entry, message }: PicturedEvent): boolean {
    if (kind === 'append' && name === 'log') {
      const { command } = entry as Entry;
      if (this.model?.operations[command.operation.f]?.readOnly) return false;
      const write = this.writes.getOrInsertComputed(idOf(command), (id) => ({ id, indexes: new Set() }));
      write.indexes.add(Number(index));
    } else if (kind === 'send' && (message as Reply).type === 'Reply' && (message as Reply).result.outcome === 'ok') {
      const write = this.writes.get(idOf(message as Reply));
      if (write === undefined) return false;
      this.acknowledged.add(write);
      this.unconfirmed.add(write);
      return true;
    } else if (kind === 'truncate' || kind === 'crash' || kind === 'restart' || kind === 'role') {
      this.unconfirmed = new Set(this.acknowledged);
      return true;
    }
    return kind === 'durable';
  }

  draw(nodes: readonly Replica[]): ClusterPicture {
    const replicas = nodes.filter((node) => node.plays('replica'));
    const [primary] = replicas
      .filter(({ role, status }) => role === 'primary' && status !== null)
      .sort((a, b) => b.epoch - a.epoch);
    // While there is no primary, the lag is measured against the disk of the previous one.
    const reference = primary ?? replicas.find(({ name }) => name === this.lastPrimary);
    const risk = this.riskOf(replicas, primary);
    if (reference === undefined) return risk;
    this.lastPrimary = reference.name;
    const others = replicas.filter((replica) => replica !== reference && replica.role !== 'witness');
    return {
      ...risk,
      isReady: nodes.some(({ status }) => status?.acknowledged === true && status.backups.length > 0),
      notes: Object.fromEntries(others.map((replica) => [replica.name, lagOf(replica, reference)])),
      arrows: primary?.status?.backups.map((to) => ({ from: primary.name, to, colour: primary.epoch })) ?? [],
    };
  }

  private riskOf(replicas: readonly Replica[], primary: Replica | undefined): ClusterPicture {
    let missing = 0;
    let atRisk = 0;
    const onlyOn = new Set<string>();
    for (const write of this.unconfirmed) {
      const holders = replicas.filter((replica) => holds(replica, write));
      if (primary === undefined ? holders.length === 0 : !holders.includes(primary)) missing += 1;
      else if (holders.length > 1) this.unconfirmed.delete(write);
      else {
        atRisk += 1;
        onlyOn.add(holders[0]!.name);
      }
    }
    if (missing > 0) {
      const where = primary === undefined ? 'on no disk' : `not on ${primary.name}'s disk`;
      const headline = { text: `${plural(missing, 'write')} missing`, colour: 'bad' } as const;
      return { headline, detail: `acknowledged, but ${where}` };
    }
    if (atRisk === 0) {
      return { headline: { text: 'no writes at risk' }, ...(primary === undefined ? { detail: 'no primary' } : {}) };
    }
    const headline = { text: `${plural(atRisk, 'write')} at risk`, colour: 'warn' } as const;
    return { headline, detail: `acknowledged, but only on ${listed([...onlyOn])}` };
  }
}

function holds(replica: Replica, { id, indexes }: Write): boolean {
  for (const index of indexes) {
    const entry = entryAt(replica, index);
    if (entry !== undefined && idOf(entry.command) === id) return true;
  }
  return false;
}

/** Describes how a replica's durable log differs from the primary's. */
function lagOf(replica: Replica, primary: Replica): PictureText {
  const [own = 0, wanted = 0] = [replica, primary].map((each) => Number(each.durable('log') ?? 0));
  const compared = Math.min(own, wanted);
  let common = compared;
  while (common > 0 && entryAt(replica, common)?.view !== entryAt(primary, common)?.view) common -= 1;
  if (common < compared) return { text: `diverges from entry ${common + 1}`, colour: 'bad' };
  if (own === wanted) return { text: 'no lag' };
  const entries = plural(Math.abs(wanted - own), 'entry', 'entries');
  return own < wanted ? { text: `${entries} behind`, colour: 'warn' } : { text: `${entries} ahead` };
}

export const primaryBackupPicture: PictureDefinition<State> = {
  layout: 'circle',
  epochName: 'view',
  node({ name, role, epoch, status }) {
    const { view, number = 0, suspected = [], primary = null, backups } = status!;
    // A replica keeps the role `backup` outside the view, but it cannot be promoted until it has rejoined.
    const isOutside = view !== undefined && primary !== null && primary !== name && !backups.includes(name);
    if (role === 'witness') return { text: role, colour: 'plain' };
    if (role === 'primary' && view !== undefined && view > epoch) {
      const details = [`has seen view ${view}`];
      return { text: `primary of view ${epoch}, fenced`, details, colour: epoch, isHighlighted: false };
    }
    if (isOutside) return { text: `not in view ${view}`, colour: 'plain' };
    if (view !== undefined) return { text: view === 0 ? role : `${role} · view ${view}`, colour: view };
    const details = [`view ${number}`, ...(suspected.length === 0 ? [] : [`suspects ${listed(suspected)}`])];
    return { text: 'view service', details, colour: number };
  },
  message: (message) => (message.type === 'ReplicateAck' ? answered(!message.refused) : colouredBy('view')(message)),
  log: {
    legend: 'number and colour: view',
    entry: ({ view, command }: Entry) => entryOfEpoch(view, describeCommand(command)),
    committed: ({ committed = 0 }) => committed,
  },
  cluster: (context) => new ReplicationPainter(context),
  narrators: (context) => [replicationNarrator('primary', context)],
};
