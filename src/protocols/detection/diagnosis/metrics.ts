import type { Meter, MetricsContext, MetricsDefinition } from '../../../core/metrics/metric.ts';
import type { Hears } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import { Health } from './health.ts';
import type { Verdict } from './messages.ts';

type Name = 'tests-per-round' | 'rounds-to-know';

class Rounds implements Meter<Name>, Hears<'diagnosis:verdict', Verdict> {
  private readonly world: World;
  private readonly health: Health;
  /** The last verdict of each node. */
  private readonly verdicts = new Map<NodeId, Verdict>();
  private readonly tests: number[] = [];
  private readonly rounds: number[] = [];
  /** The number of failures and recoveries that all healthy nodes have diagnosed. */
  private changes = 0;

  constructor(context: MetricsContext) {
    this.world = context.world;
    this.health = Health.sharedBy(context);
  }

  onDiagnosisVerdict(node: NodeId, verdict: Verdict): void {
    this.verdicts.set(node, verdict);
    const { faulty, since, changes } = this.health;
    const { round } = verdict;
    const healthy = this.world.servers.filter((each) => !faulty.includes(each)).map((each) => this.verdicts.get(each));
    if (round < since || !healthy.every((each) => each?.round === round)) return;
    this.tests.push(healthy.reduce((sum, each) => sum + each!.tests, 0));
    const isRight = ({ named }: Verdict) =>
      named.length === faulty.length && named.every((each) => faulty.includes(each));
    if (changes === this.changes || !healthy.every((each) => isRight(each!))) return;
    this.changes = changes;
    this.rounds.push(round - since + 1);
  }

  samples() {
    return { 'tests-per-round': this.tests, 'rounds-to-know': this.rounds };
  }
}

export const rounds: MetricsDefinition = {
  metrics: {
    'tests-per-round': {
      unit: 'count',
      about: 'The number of tests that healthy nodes run in a round without failures or recoveries.',
      words: ['tests'],
    },
    'rounds-to-know': {
      unit: 'count',
      about: "The number of rounds from a failure or recovery until every healthy node's diagnosis is correct.",
      words: ['rounds', 'diagnosis-time'],
    },
  },
  create: (context) => new Rounds(context),
};
