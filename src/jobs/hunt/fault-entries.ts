import { faultNamed } from '../../faults/traits.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Document } from '../../scenario/index.js';

/** Whether an entry belongs in `faults`, as opposed to `nemesis`. */
export function isScripted(entry: Document): boolean {
  return entry.every === undefined && entry.chance === undefined;
}

/** Whether a generated entry is within the protocol's fault model. */
export function isTolerated(entry: Document, { survives, cooperates }: ProtocolDefinition): boolean {
  const fault = faultOfEntry(entry);
  if (fault.needsProtocol && !cooperates.includes(fault.verb)) return false;
  const noWorseThan = fault.lies === undefined ? fault.noWorseThan?.(entry) : null;
  return [fault.verb, noWorseThan].some((verb) => survives.includes(verb ?? ''));
}

/** Whether an entry may take out more nodes than the protocol tolerates. Only a nemesis can respect that limit. */
export function mayExceedLimit(entry: Document, { tolerates }: ProtocolDefinition): boolean {
  const { disables = false, cutsLinks = false } = faultOfEntry(entry);
  return tolerates !== undefined && isScripted(entry) && (disables || cutsLinks);
}

/** Whether an entry is a request that the protocol carries out, such as a membership change. */
export function isOperatorCommand(entry: Document): boolean {
  return faultOfEntry(entry).needsProtocol === true;
}

function faultOfEntry(entry: Document) {
  return Object.keys(entry).flatMap((key) => faultNamed(key) ?? [])[0]!;
}
