import type { Hears } from '../../sim/listening/listener.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { firstDetectionOf } from '../leadership/detection.ts';
import { cutShortIf, defineMetrics, type MeasuredRun, type Meter, timeSample } from '../metric.ts';
import { failuresOf } from '../timeline/failures.ts';
import { NEVER } from '../timeline/periods.ts';
import { SuspicionLog } from '../timeline/suspicion-log.ts';

const TIME_TO_DEAD = 'detection-time.dead';

/** A change to an observer's membership list. */
interface Update {
  readonly member: NodeId;
  readonly state: string;
}

export const timeToDead = defineMetrics(
  {
    [TIME_TO_DEAD]: {
      unit: 'ms',
      mainFigure: { rank: 4, statistic: 'p50' },
      about: 'Per member that a fault disables: time until the first observer declares it dead.',
      words: ['dead'],
      appliesTo: ({ declaresDeaths }) => declaresDeaths === true,
      afterFault: { about: () => 'declared dead' },
    },
  },
  ({ world }) => new Deaths(world),
);

/** Treats a declaration of death as a suspicion, so that both are measured by the same rules. */
class Deaths implements Meter, Hears<'swim:view', Update> {
  private readonly world: World;
  private readonly declared = new SuspicionLog();

  constructor(world: World) {
    this.world = world;
  }

  onSwimView(observer: NodeId, { member, state }: Update): void {
    if (state === 'dead') this.declared.begin(observer, member, this.world.now());
    else this.declared.retract(observer, member, this.world.now());
  }

  onCrash(node: NodeId): void {
    this.declared.forget(node, this.world.now());
  }

  samples({ timeline, endUs }: MeasuredRun) {
    const { servers } = this.world;
    const suspicions = this.declared.bySuspect;
    const failures = failuresOf({ ...timeline, suspicions }, { observers: servers, subjects: servers });
    const samples = failures.map((failure) => {
      const deadUs = firstDetectionOf(failure);
      const hasReturnedFirst = deadUs === NEVER && failure.untilUs !== NEVER;
      return cutShortIf(hasReturnedFirst, timeSample(failure, Math.min(deadUs, failure.untilUs), endUs));
    });
    return { [TIME_TO_DEAD]: samples };
  }
}
