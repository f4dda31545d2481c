import { conservation } from './conservation.js';
import { electionSafety } from './election-safety.js';
import { exactlyOnce } from './exactly-once.js';
import { strictSerializable, weakerIsolation } from './isolation.js';
import { linearizable } from './linearizable.js';
import { nothingLost } from './nothing-lost.js';
import { nothingSkipped } from './nothing-skipped.js';
import { orderedSequentialConsistency } from './ordered-sequential-consistency.js';
import { builtIn, type PropertyDefinition } from './property.js';
import { refusedCommands } from './refused-commands.js';
import { stateMachineSafety } from './state-machine-safety.js';
import { uniqueIds } from './unique-ids.js';

/** The protocol-independent safety properties, which workloads and protocol files refer to by name. */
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
