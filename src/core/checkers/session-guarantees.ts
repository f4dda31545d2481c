import type { Listener } from '../sim/listening/listener.ts';
import type { Condition } from './conditions/condition.ts';
import { monotonicReads as monotonicReadsOf } from './conditions/monotonic-reads.ts';
import { readYourWrites as readYourWritesOf } from './conditions/read-your-writes.ts';
import type { PropertyContext, PropertyDefinition } from './property.ts';

/** Checks the whole client history once, at the end of the run. */
class SessionGuarantee implements Listener {
  private readonly context: PropertyContext;
  private readonly condition: Condition;

  constructor(context: PropertyContext, condition: Condition) {
    this.context = context;
    this.condition = condition;
  }

  onEnd(): void {
    const { world, model } = this.context;
    if (model === null) return;
    const refusal = this.condition.refusal(model);
    if (refusal !== null) {
      this.context.leavesOut?.(`${this.condition.name} was not checked: ${refusal}`);
      return;
    }
    const history = this.context.events ?? this.context.history;
    const { verdict, detail, events } = this.condition.judge(history, model, { refusals: 'observed' });
    if (verdict === 'inconclusive') this.context.leavesOut?.(`${this.condition.name} was not checked: ${detail}`);
    if (verdict !== 'fail') return;
    const { clients } = world;
    const moments = events.map((event) => {
      const { process, timeUs } = history.at(event)!;
      return { node: clients[process % clients.length]!, atUs: timeUs };
    });
    const last = moments.at(-1)!;
    this.context.violate([last.node], `${detail}.`, last.atUs, () => moments);
  }
}

function property(condition: Condition): PropertyDefinition {
  const { name, about, source } = condition;
  return { name, about, source, create: (context) => new SessionGuarantee(context, condition) };
}

export const readYourWrites = property(readYourWritesOf);
export const monotonicReads = property(monotonicReadsOf);
