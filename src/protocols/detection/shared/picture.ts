import { plural } from '../../../core/base/text/quantities.ts';
import type {
  ClusterPainter,
  ClusterPicture,
  NodeLabel,
  PicturedEvent,
  PicturedNode,
  PictureText,
} from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { listed } from '../../../core/protocol/picture-labels.ts';

/** If a cluster has more nodes than this, the table lists only the nodes that are faulty or suspected. */
const TABLE_ROWS = 10;
/** The maximum number of arrows. Above this number, the picture shows no arrows, because they would hide each other. */
const MOST_ARROWS = 40;

/** Whether one node is faulty, and which correct nodes suspect it. */
interface Opinion {
  readonly node: PicturedNode;
  readonly isFaulty: boolean;
  readonly suspecting: readonly string[];
  readonly trusting: readonly string[];
}

const isFaulty = ({ state, isByzantine }: PicturedNode) => state === 'down' || isByzantine;

/** Compares the `suspect` and `trust` observations with the true state of each node. */
export class SuspicionPainter implements ClusterPainter {
  /** The nodes that each node currently suspects. */
  private readonly suspects = new Map<string | null, Set<unknown>>();

  onEvent({ kind, node, suspect, trusted }: PicturedEvent): boolean {
    if (kind === 'suspect') this.suspects.getOrInsertComputed(node, () => new Set()).add(suspect);
    else if (kind === 'trust') this.suspects.get(node)?.delete(trusted);
    else if (kind === 'crash') this.suspects.delete(node);
    else return false;
    return true;
  }

  draw(nodes: readonly PicturedNode[]): ClusterPicture {
    const observers = nodes.filter((node) => !isFaulty(node)).map(({ name }) => name);
    const opinions = nodes.map((node): Opinion => {
      const [suspecting, trusting]: [string[], string[]] = [[], []];
      for (const observer of observers) {
        if (observer !== node.name)
          (this.suspects.get(observer)?.has(node.name) ? suspecting : trusting).push(observer);
      }
      return { node, isFaulty: isFaulty(node), suspecting, trusting };
    });
    const notable = opinions.filter((each) => each.isFaulty || each.suspecting.length > 0);
    const arrows = notable.flatMap((each) =>
      each.suspecting.map((from) => ({ from, to: each.node.name, colour: each.isFaulty ? 'good' : 'bad' }) as const),
    );
    const shown = nodes.length <= TABLE_ROWS ? opinions : notable.slice(0, TABLE_ROWS);
    const omitted = Math.max(0, notable.length - TABLE_ROWS);
    return {
      ...headlineOf(notable),
      arrows: arrows.length > MOST_ARROWS ? [] : arrows,
      table: {
        title: 'Suspicions',
        legend: `green: correct · red: false positive${omitted === 0 ? '' : ` · ${omitted} more not listed`}`,
        columns: ['node', 'truth', 'suspected by', 'undetected by'],
        rows: shown.map(({ node, isFaulty, suspecting, trusting }) => [
          node.name,
          truthOf(node),
          suspecting.length === 0 ? '' : { text: listed(suspecting, 'nodes', 5), colour: isFaulty ? 'good' : 'bad' },
          isFaulty && trusting.length > 0 ? { text: listed(trusting, 'nodes', 5), colour: 'warn' } : '',
        ]),
      },
    };
  }
}

function truthOf({ state, isByzantine }: PicturedNode): string | PictureText {
  if (state === 'down') return { text: 'down', colour: 'accent' };
  if (isByzantine) return { text: 'Byzantine', colour: 'accent' };
  return state === 'paused' ? { text: 'paused', colour: 'accent' } : 'running';
}

function headlineOf(notable: readonly Opinion[]): ClusterPicture {
  const namesOf = (opinions: readonly Opinion[]) => listed(opinions.map(({ node }) => node.name));
  const faulty = notable.filter((each) => each.isFaulty);
  const correct = notable.filter((each) => !each.isFaulty);
  if (correct.length > 0) {
    const count = correct.reduce((sum, { suspecting }) => sum + suspecting.length, 0);
    const headline = { text: plural(count, 'false positive'), colour: 'bad' } as const;
    return { headline, detail: `suspected but alive: ${namesOf(correct)}` };
  }
  if (faulty.length === 0) return { headline: { text: 'all alive' }, detail: 'no node is suspected' };
  const undetected = faulty.filter(({ trusting }) => trusting.length > 0);
  const [first] = undetected;
  if (first === undefined) {
    return { headline: { text: `${namesOf(faulty)} detected`, colour: 'good' }, detail: 'by every correct node' };
  }
  const { node, suspecting, trusting } = first;
  const text = `${suspecting.length} of ${suspecting.length + trusting.length} suspect ${node.name}`;
  return { headline: { text, colour: 'warn' }, detail: `which is ${node.state === 'down' ? 'down' : 'Byzantine'}` };
}

/** Labels a node with the nodes that it suspects. */
export function suspicionLabel(suspected: readonly string[]): NodeLabel {
  if (suspected.length === 0) return { text: 'trusts all', colour: 0 };
  return { text: `suspects ${listed(suspected)}`, colour: 'warn', isHighlighted: true };
}

/** The picture of a failure detector whose status lists the nodes that it suspects. */
export const detectorPicture: PictureDefinition<{ readonly suspected: readonly string[]; readonly dead?: string[] }> = {
  timers: ['Freshness', 'Suspicion'],
  node({ status }) {
    const { suspected, dead = [] } = status!;
    const label = suspicionLabel(suspected);
    return dead.length === 0 ? label : { ...label, details: [`declared ${listed(dead)} dead`], colour: 'accent' };
  },
  cluster: () => new SuspicionPainter(),
};
