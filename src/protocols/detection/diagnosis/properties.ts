import type { PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import type { Hears, Listener } from '../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../core/sim/message.ts';
import { Health, roundsToKnow } from './health.ts';
import type { Findings, Verdict } from './messages.ts';

/** The arrival time of a Findings message and the nodes that it covers. */
interface Heard {
  readonly atUs: Microseconds;
  readonly about: readonly NodeId[];
}

/** A healthy node's diagnosis, together with the actual state of the system. */
interface Diagnosis extends Verdict {
  /** The node's previous diagnosis. */
  readonly before: readonly NodeId[];
  readonly health: Health;
  /** Returns true if enough rounds have passed to diagnose a change that happened in round `since`. */
  readonly isKnown: (since: number) => boolean;
}

/** Returns the first node that a diagnosis misclassifies, if any. */
type Flaw = (verdict: Diagnosis) => NodeId | undefined;

/**
 * Compares the diagnoses of healthy nodes with the actual set of faulty nodes, once that set has been stable for long
 * enough.
 */
class DiagnosisChecker implements Listener, Hears<'diagnosis:verdict', Verdict> {
  private readonly context: PropertyContext;
  private readonly flaw: Flaw;
  private readonly template: string;
  private readonly health: Health;
  private readonly rounds: number;
  /** The latest diagnosis of each node. */
  private readonly named = new Map<NodeId, readonly NodeId[]>();
  /** The latest test results, keyed by receiver and tester. */
  private readonly heard = new Map<NodeId, Map<NodeId, Heard>>();

  constructor(context: PropertyContext, flaw: Flaw, told: string) {
    this.context = context;
    this.flaw = flaw;
    this.template = told;
    this.health = Health.sharedBy(context);
    this.rounds = roundsToKnow(context.options!, context.world.servers.length);
  }

  onDeliver(from: NodeId, node: NodeId, message: Message, type = message.type): void {
    if (type !== 'Findings') return;
    const heard = this.heard.get(node) ?? new Map<NodeId, Heard>();
    const { passed, failed } = message as Findings;
    this.heard.set(node, heard.set(from, { atUs: this.context.world.now(), about: [...passed, ...failed] }));
  }

  onDiagnosisVerdict(node: NodeId, verdict: Verdict): void {
    const { health, rounds } = this;
    const { round, named } = verdict;
    const before = this.named.get(node) ?? [];
    this.named.set(node, named);
    if (health.faulty.includes(node)) return;
    const isKnown = (since: number) => round - since + 1 >= rounds;
    const wrong = this.flaw({ ...verdict, before, health, isKnown });
    if (wrong === undefined) return;
    const { world } = this.context;
    const [who, whom] = [node, wrong].map((each) => world.nameOf(each)) as [string, string];
    const sentence = this.template.replace('WHO', who).replace('WHOM', node === wrong ? 'itself' : whom);
    const atUs = world.now();
    this.context.violate([...new Set([node, wrong])], `In round ${round}, ${sentence}.`, atUs, () => {
      const heard = [...(this.heard.get(node)?.values() ?? [])];
      const blamed = heard.filter(({ about }) => about.includes(wrong));
      return [...blamed, { atUs }].map((moment) => ({ node, atUs: moment.atUs }));
    });
  }
}

const source = 'Preparata, Metze & Chien, "On the Connection Assignment Problem of Diagnosable Systems", 1967';

/**
 * The crash or recovery of one node never justifies diagnosing a different, healthy node as faulty. A node that has
 * recovered may still be considered faulty for a while.
 */
function namedWrongly({ named, before, health, isKnown }: Diagnosis): NodeId | undefined {
  const { faulty, since } = health;
  if (isKnown(since)) return named.find((node) => !faulty.includes(node));
  const steady = health.steady(isKnown);
  return named.find((node) => steady.includes(node) && !before.includes(node));
}

function notNamed({ named, health, isKnown }: Diagnosis): NodeId | undefined {
  return isKnown(health.since) ? health.faulty.find((node) => !named.includes(node)) : undefined;
}

export const correct: PropertyDefinition = {
  name: 'correct',
  about:
    'If a node has been healthy for one round (n rounds in the adaptive model), no healthy node diagnoses it as faulty.',
  source,
  create: (context) => new DiagnosisChecker(context, namedWrongly, 'WHO wrongly diagnosed WHOM as faulty'),
};

export const complete: PropertyDefinition = {
  name: 'complete',
  about:
    'Every healthy node identifies every faulty node after one round without failures or recoveries (n rounds in the adaptive model).',
  source,
  create: (context) => new DiagnosisChecker(context, notNamed, 'WHO failed to diagnose WHOM as faulty'),
};
