import type { FaultDefinition } from '../faults/definition.ts';
import { keepsDown, SILENCING_VERBS, verbOfSection } from '../faults/traits.ts';
import { namesFrom } from './answers.ts';
import type { Scenario } from './scenario.ts';
import { unknownLie, type VerbPart } from './sections/faults/fault-entry.ts';
import type { Reading, Topology } from './sections/topology.ts';
import { asMap } from './text/section.ts';
import { type Tree, valueAt } from './text/tree.ts';

/** A node that never restarts needs no storage. Its peers cannot tell it from a node that is paused or cut off. */
function stopsForGood({ definition: { verb, altersDisks }, modifiers, isPermanent }: VerbPart): boolean {
  return isPermanent === true && keepsDown({ verb, modifiers }) && !altersDisks;
}

/**
 * Warns about faults outside the protocol's fault model. A scenario with such faults must explicitly list the
 * properties to check, because the protocol's default guarantees do not apply.
 *
 * @returns true if the protocol is designed to tolerate every fault
 */
export function checkModel(
  verbs: readonly VerbPart[],
  expectTree: Tree | null,
  topology: Topology | null,
  reading: Reading,
): boolean {
  if (topology === null) return true;
  const expect = asMap(expectTree, 'expect', reading.problems);
  const listsProperties =
    expect !== null && (valueAt(expect, 'always') !== null || valueAt(expect, 'violated') !== null);
  const mayHeal = verbs.some(({ definition }) => definition.endsOthers);
  let isInModel = true;
  for (const verb of verbs) {
    const { definition, modifiers, verbEntry } = verb;
    const { key, keySpan } = verbEntry;
    // The invalid modifier has already been reported. The kind of fault cannot be determined without a valid modifier.
    if (definition.needs !== undefined && Object.keys(modifiers).length === 0) continue;
    const worse = definition.noWorseThan?.(modifiers);
    if (worse === null || isRefused(definition, modifiers, topology)) continue;
    const sufficient = [key, worse, ...(stopsForGood(verb) && !mayHeal ? SILENCING_VERBS : [])];
    if (sufficient.some((each) => survives(topology, each))) continue;
    isInModel = false;
    const message = `outside the fault model: ${topology.protocol.name} is not designed to tolerate '${key}'`;
    if (listsProperties) reading.problems.warning(keySpan, message, { isNote: true });
    else {
      reading.problems.error(keySpan, message, {
        expected:
          "'expect.always' or 'expect.violated', to list the properties to check anyway ('always: all' is accepted)",
        fixes: [
          {
            edits: [{ kind: 'set', path: ['expect', 'always'], text: 'all' }],
            words: "Add 'expect: { always: all }'.",
            isGuess: true,
            isPartial: true,
          },
        ],
      });
    }
  }
  return isInModel;
}

/**
 * Returns true if the protocol does not support this fault. An unsupported fault has already been reported as an error.
 */
function isRefused(definition: FaultDefinition, modifiers: VerbPart['modifiers'], { protocol }: Topology): boolean {
  const { verb, needsProtocol, lies } = definition;
  if (lies !== undefined) return unknownLie(protocol, definition, modifiers) !== undefined;
  return needsProtocol === true && !protocol.cooperates.includes(verb);
}

export function survives(
  { protocol, options }: Pick<Topology, 'protocol' | 'options'>,
  verb: string | undefined,
): boolean {
  const further = namesFrom('survivesToo', () => protocol.survivesToo?.(options)) ?? [];
  return verb !== undefined && [...protocol.survives, ...further].includes(verb);
}

/**
 * Warns if clock skew is outside the protocol's fault model. The skew is not treated as an error, because the scenario
 * may be intended to demonstrate the resulting failure.
 */
export function checkClocks(
  tree: Tree | null,
  { offset, drift }: Scenario['clocks'],
  topology: Topology | null,
  reading: Reading,
) {
  const isTrue = [offset, drift].every(({ min, max }) => min === 0 && max === 0);
  if (tree === null || isTrue || topology === null || survives(topology, verbOfSection('clocks'))) return;
  const message = `outside the fault model: ${topology.protocol.name} is not designed to tolerate clock skew`;
  reading.problems.warning(tree.span, message, { isNote: true });
}
