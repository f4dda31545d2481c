import type { PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import { PropertyChecker } from '../../../core/runner/checks/property-checker.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import { callbackNames } from '../../../core/sim/listening/listener-index.ts';
import type { World } from '../../../core/sim/world.ts';
import { HistoryRecorder } from '../../../core/workloads/history-recorder.ts';

/** Whether a property checks events as they happen, directly or through shared listeners. */
export function isCheckedLive(property: PropertyDefinition, scenario: Scenario, world: World): boolean {
  const { own } = listenerOf(property, scenario, world);
  const methods = own === null ? [] : callbackNames(own);
  return methods.length === 0 || methods.some((method) => method !== 'onEnd');
}

/** Whether the end-of-run check of a property reads the client history. */
export function isCheckedByHistory(property: PropertyDefinition, scenario: Scenario, world: World): boolean {
  const { own, readsHistory } = listenerOf(property, scenario, world);
  own?.onEnd?.();
  return readsHistory();
}

function listenerOf(property: PropertyDefinition, { clients, protocol, options }: Scenario, world: World) {
  let hasRead = false;
  let own: Listener | null = null;
  const create = (context: PropertyContext) => {
    const read = <T>(value: T) => ({
      get: () => {
        hasRead = true;
        return value;
      },
    });
    const history = context.events!;
    own = property.create(Object.create(context, { events: read(history), history: read([]) })) as Listener;
    return own;
  };
  const model = clients.workload?.model ?? null;
  new PropertyChecker([{ ...property, create }], {
    world,
    model,
    options,
    leaderRole: protocol.leaderRole,
    history: new HistoryRecorder(world),
  });
  return { own: own as Listener | null, readsHistory: () => hasRead };
}
