import { synonymOf } from '../../../options/synonyms.js';
import type { Problems } from '../../text/problem.js';
import { type MapTree, type Span, textOf } from '../../text/tree.js';

// Hints for fault entries that use Jepsen, Chaos Mesh or Toxiproxy syntax and cannot be fixed by renaming one word.

const LINK = 'link: { from: leader, to: all }';

/** Faults in other tools that splitbrain expresses as a modifier of another fault. */
const FORMS: readonly (readonly [RegExp, string])[] = [
  [/^(network-?|packet-?|net-?)?(delay|latency|lag|jitter)$|^slow-?(network|link)$/, `${LINK}, delay: 100ms`],
  [/^(network-?|packet-?|message-?)?(loss|drop|lose)$|^omission$/, `${LINK}, loss: 10%`],
  [/^(network-?|packet-?)?(duplicate|duplication|dup)$/, `${LINK}, duplicate: 10%`],
  [/^(network-?|packet-?)?reorder(ing)?$/, `${LINK}, reorder: 10%`],
  [/^(network-?|packet-?)corrupt(ion)?$/, `${LINK}, corrupt: 10%`],
  [/^(bandwidth|limit-?data)$/, `${LINK}, rate: 100KB/s`],
  [/^(slow-?disk|disk-?(slow|latency|delay)|io-?(chaos|latency|delay))$/, 'disk: leader, slow: 10x'],
  [/^(disk-?(full|fill)|fill-?disk|enospc)$/, 'disk: leader, full: true'],
  [/^(bit-?flip|truncate|(disk|file)-?corrupt(ion)?|corrupt-?(disk|file))$/, 'disk: any, corrupt: random'],
  [/^(wipe|wipe-?disk|amnesia|disk-?loss)$/, 'restore: any, empty: true'],
];

/** Suggests a complete example for an entry that names no fault type. */
export function exampleFor(
  { entries }: MapTree,
  timing: readonly string[],
  verbs: readonly string[],
): { readonly span: Span; readonly message: string; readonly entry: string } | null {
  const formOf = (word: string) =>
    FORMS.find(([pattern]) => pattern.test(word.toLowerCase().replaceAll('_', '-')))?.[1];
  const typed = entries.find(({ key }) => /^(type|kind|action|fault|f|toxic)$/.test(key));
  const word = textOf(typed?.value ?? null);
  if (typed !== undefined && word !== null) {
    const verb = verbs.includes(word) ? word : synonymOf(word, verbs);
    const target = textOf(entries.find(({ key }) => /^(target|node|selector|on)$/.test(key))?.value ?? null);
    const subject = { partition: 'halves', heal: 'all', link: '{ from: leader, to: all }' }[verb ?? ''] ?? target;
    const entry = formOf(word) ?? `${verb ?? verbs[0]}: ${subject ?? 'any'}`;
    return {
      span: typed.keySpan,
      message: `there is no field '${typed.key}': write the fault's name as the key and its target as the value`,
      entry,
    };
  }
  const others = entries.filter(({ key }) => !timing.includes(key));
  // In `netem: n1, delay: 1s`, the correction should apply to the name of the fault.
  if (others.some(({ key }) => formOf(key) === undefined && synonymOf(key, verbs) !== null)) return null;
  const known = others.find(({ key }) => formOf(key) !== undefined);
  return known === undefined
    ? null
    : { span: known.keySpan, message: `'${known.key}' is not a fault`, entry: formOf(known.key)! };
}

/** Reports a `nemesis` timing field that is used in `faults`, or vice versa. Returns true if it reported an error. */
export function isMisplaced(key: string, span: Span, timing: readonly string[], problems: Problems): boolean {
  const isScripted = timing.includes('at');
  const others = isScripted ? ['chance', 'every', 'times'] : ['at'];
  const meant = others.includes(key)
    ? key
    : isScripted && synonymOf(key, timing) === null && /^(prob|toxicity|interval|period|repeat|cron)/.test(key)
      ? synonymOf(key, others)
      : null;
  if (meant === null) return false;
  const [kind, section] = isScripted ? ['random or repeated', 'nemesis'] : ['scheduled', 'faults'];
  problems.error(span, `'${key}' is for ${kind} faults`, {
    suggestion: `Did you mean an entry of '${section}' with '${meant}'?`,
  });
  return true;
}
