import { canonicalText } from '../../core/models/json.ts';
import type { Json } from '../../core/models/model.ts';
import type { Observation } from '../../core/sim/listening/observation.ts';
import type { Reconfigure } from '../../core/sim/membership.ts';
import type { NodeId } from '../../core/sim/message.ts';
import type { Addresses } from './addresses.ts';
import type { Body } from './words.ts';

// The extensions of Maelstrom's protocol for replicated state machines: applied entries and membership changes.

type Line = Readonly<Record<string, unknown>>;

/** Rejects the line that is being read. `why` completes the sentence "n1 printed a line …". */
type Refuse = (why: string) => never;

/** Reads `{"apply":7,"command":…}`. */
export function appliedEntry({ apply, command = null }: Line, refuse: Refuse): Observation {
  if (!isIndex(apply)) refuse('whose "apply" is not a log index. Expected {"apply":7,"command":…}');
  return {
    kind: 'apply',
    index: apply,
    session: -1,
    sequence: 0,
    duplicate: false,
    command: canonicalText(command as Json),
  };
}

/** Reads `{"members":["n1","n2"],"index":12}`. */
export function configuration({ members, index }: Line, addresses: Addresses, refuse: Refuse): Observation {
  if (!Array.isArray(members) || members.length === 0 || !isIndex(index))
    refuse('that is not a configuration. Expected {"members":["n1","n2"],"index":12}');
  const idOf = (name: unknown): NodeId =>
    addresses.servers.includes(name as string)
      ? addresses.idOf(name as string)!
      : refuse(`whose member ${JSON.stringify(name)} is not one of ${addresses.servers.join(', ')}`);
  return { kind: 'configuration', index, members: members.map(idOf) };
}

/** Returns the message that passes an operator's request to a program. */
export function reconfigureBody({ change, node }: Reconfigure, addresses: Addresses): Body {
  return { type: 'reconfigure', change, node: addresses.nameOf(node) };
}

function isIndex(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
