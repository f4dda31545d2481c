import type { ScheduledStep } from '../../../core/runner/steps/scheduled-step.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Action, CRASH, DELIVER, FINISH_SYNC, FIRE_TIMER, PAUSE, RESTART } from '../search/action.ts';
import type { PathStep } from '../search/system.ts';

export type { ScheduledStep };

export function scheduledSteps(path: readonly PathStep[], nameOf: (node: NodeId) => string): readonly ScheduledStep[] {
  return path.flatMap(({ action, transition, isCopied, isRested }) => {
    const step = {
      ...stepOf(action, transition === null, nameOf),
      ...(isCopied ? { again: true as const } : {}),
      ...(isRested ? { rested: true as const } : {}),
      ...(transition === null || transition.draws.length === 0 ? {} : { draws: transition.draws }),
    };
    return action.crashesAfter === null ? [step] : [step, { crash: nameOf(action.node) }];
  });
}

function stepOf(action: Action, isLost: boolean, nameOf: (node: NodeId) => string): ScheduledStep {
  const { kind, name, from, message, about } = action;
  const node = nameOf(action.node);
  if (isLost) return { lose: name, from: nameOf(from), to: node, message: message! };
  switch (kind) {
    case DELIVER:
      return { deliver: name, from: nameOf(from), to: node, message: message! };
    case FIRE_TIMER:
      return { timeout: name, on: node, ...(about === undefined ? {} : { about }) };
    case FINISH_SYNC:
      return { sync: node };
    case CRASH:
      return { crash: node };
    case RESTART:
      return { start: node };
    case PAUSE:
      return { pause: node };
  }
}
