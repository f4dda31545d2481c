import { conservation } from './conservation.ts';
import { electionSafety } from './election-safety.ts';
import { exactlyOnce } from './exactly-once.ts';
import { strictSerializable, weakerIsolation } from './isolation.ts';
import { linearizable } from './linearizable.ts';
import { nothingLost } from './nothing-lost.ts';
import { nothingSkipped } from './nothing-skipped.ts';
import { orderedSequentialConsistency } from './ordered-sequential-consistency.ts';
import { builtIn, type PropertyDefinition } from './property.ts';
import { refusedCommands } from './refused-commands.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import { uniqueIds } from './unique-ids.ts';

/**
 * The protocol-independent safety properties, which workloads and protocol files refer to by name. None may keep a
 * message, because its receiver may modify it.
 */
export const genericProperties: readonly PropertyDefinition[] = builtIn([
  linearizable,
  orderedSequentialConsistency,
  exactlyOnce,
  stateMachineSafety,
  electionSafety,
  conservation,
  strictSerializable,
  refusedCommands,
  nothingLost,
  nothingSkipped,
  uniqueIds,
  ...weakerIsolation,
]);
