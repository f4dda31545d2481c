// The messages that say why a scenario cannot be explored, or why a search stopped trusting its snapshots.

import type { Scenario } from '../../core/scenario/scenario.ts';
import { passesTime } from '../../core/scenario/text/step-syntax.ts';
import { Divergence } from './replay/replay.ts';
import { RUN_OR_HUNT, Unexplorable } from './unexplorable.ts';

/** @throws Unexplorable if the scenario depends on more than the order of events */
export function refuseTimed({ protocol, options, network, steps }: Scenario): void {
  const timed = steps?.find(({ command }) => passesTime(command));
  if (timed !== undefined) {
    throw new Unexplorable(
      `the step '${timed.command}' on line ${timed.line} depends on time, and exploration models only the order of events`,
      "Name the events with 'fire', 'deliver' and 'flush'",
    );
  }
  const why = protocol.isDetector === true ? 'a failure detector depends on timing' : protocol.needsTime?.(options);
  if (why != null) {
    throw new Unexplorable(
      `${protocol.name} cannot be explored: ${why}, and exploration models only the order of events`,
      RUN_OR_HUNT,
    );
  }
  if (network.fifo) {
    throw new Unexplorable(
      "links with 'fifo' cannot be explored: exploration delivers messages in any order",
      "Remove it from the scenario's 'network', or use --set network.fifo=false",
    );
  }
}

export function nondeterministic({ message }: Divergence): Unexplorable {
  return new Unexplorable(
    `the protocol is not deterministic: ${message}. A replay runs the same events on fresh nodes`,
    'Keep state in the node, not in module variables or static fields, and use this.random() and this.now()',
  );
}

export function failedSteps(message: string): Unexplorable {
  return new Unexplorable(message, "Correct 'steps'");
}

export function falseAlarm(property: string): Divergence {
  return new Divergence(`snapshots raised a false alarm for ${property}`);
}

export function unreproducedOutcome(outcome: string): Divergence {
  return new Divergence(`a replay did not reproduce the outcome ${outcome}`);
}

export function missedOutcome(outcome: string): Divergence {
  return new Divergence(`the snapshot-based search missed the outcome ${outcome}`);
}
