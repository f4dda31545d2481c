import { metricsOf } from '../../../core/metrics/registry.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';

/** The properties and the metric that 2.0.0 renamed. */
const NEW_NAMES: ReadonlyMap<string, string> = new Map([
  ['aftermath', 'goodput-recovery-time'],
  ['address-kept', 'dns-ttl'],
  ['answered-is-durable', 'acknowledged-is-durable'],
  ['answers-from-disk', 'replies-are-durable'],
  ['as-specified', 'crdt-semantics'],
  ['as-the-policy-says', 'policy-conformance'],
  ['checks-counted', 'health-check-thresholds'],
  ['clients-are-answered', 'bounded-response-time'],
  ['epochs-kept', 'epoch-promise-kept'],
  ['history-of-epoch', 'epoch-history-complete'],
  ['holds-what-it-claims', 'version-vector-accuracy'],
  ['keeps-offering', 'hinted-handoff-retry'],
  ['latest-of-quorum', 'most-recent-history'],
  ['leaves-in-order', 'graceful-drain'],
  ['left-alone', 'no-traffic-to-excluded'],
  ['never-behind', 'real-time-version-order'],
  ['new-number-per-operation', 'unique-operation-ids'],
  ['orderly-hand-over', 'handover-order'],
  ['places-kept', 'read-lease-safety'],
  ['proofs-suffice', 'valid-certificates'],
  ['queue-as-said', 'queue-admission'],
  ['taken-in-time', 'prompt-delivery'],
  ['told-what-came', 'response-forwarding'],
  ['votes-kept', 'vote-retention'],
]);

/** The names of the properties and metrics that are in use. A user's own may have a name that a built-in one had. */
export type NamesInUse = ReadonlySet<string>;

export function namesOf(...protocols: readonly (ProtocolDefinition | null)[]): NamesInUse {
  const names = protocols.flatMap((protocol) =>
    protocol === null
      ? []
      : [
          ...protocol.properties.map(({ name }) => name),
          ...protocol.liveness,
          ...Object.keys(protocol.monitors ?? {}),
          ...metricsOf(protocol).map(({ name }) => name),
        ],
  );
  return new Set(names);
}

/** Renames the property or metric with which a text begins, as in `aftermath.p99`. */
export function withNewName(text: string, inUse: NamesInUse): string {
  return text.replace(/^[\w-]+/, (name) => (inUse.has(name) ? name : (NEW_NAMES.get(name) ?? name)));
}

/** Returns every name under which a release may have stored a property. */
export function storedNamesOf(property: string): readonly string[] {
  return [property, ...[...NEW_NAMES.keys()].filter((name) => NEW_NAMES.get(name) === property)];
}
