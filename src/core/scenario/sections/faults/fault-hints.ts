import { faultNamed } from '../../../faults/traits.ts';
import { meansOnly, suggestName, synonymOf } from '../../../options/synonyms.ts';
import { onOneLine } from '../../fixes/apply.ts';
import { type Fix, removing, renaming, rewriting } from '../../fixes/fix.ts';
import type { Problems } from '../../text/problem.ts';
import { type MapEntry, type MapTree, type Span, textOf } from '../../text/tree.ts';
import type { Topology } from '../topology.ts';
import { asRepeated, intoOtherList, linkFrom } from './fault-fixes.ts';

// Hints for fault entries that use Jepsen, Chaos Mesh or Toxiproxy syntax and cannot be fixed by renaming one word.

/** Faults in other tools that splitbrain expresses as a modifier of another fault: the fault, the modifier and an example. */
const FORMS: readonly (readonly [RegExp, string, string, string])[] = [
  [/^(network-?|packet-?|net-?)?(delay|latency|lag|jitter)$|^slow-?(network|link)$/, 'link', 'delay', '100ms'],
  [/^(network-?|packet-?|message-?)?(loss|drop|lose)$|^omission$|^lossy(-?(link|network))?$/, 'link', 'loss', '10%'],
  [/^(network-?|packet-?)?(duplicate|duplication|dup)$/, 'link', 'duplicate', '10%'],
  [/^(network-?|packet-?)?reorder(ing)?$/, 'link', 'reorder', '10%'],
  [/^(network-?|packet-?)corrupt(ion)?$/, 'link', 'corrupt', '10%'],
  [/^(bandwidth|limit-?data)$/, 'link', 'rate', '100KB/s'],
  [/^(slow-?disk|disk-?(slow|latency|delay)|io-?(chaos|latency|delay))$/, 'disk', 'slow', '10x'],
  [/^(disk-?(full|fill)|fill-?disk)$/, 'disk', 'full', 'true'],
  [/^enospc$/, 'disk', 'error', 'ENOSPC'],
  [/^(eio|io-?error)$/, 'disk', 'error', 'EIO'],
  [/^truncate$/, 'disk', 'corrupt', 'truncate'],
  [/^(bit-?flip|(disk|file)-?corrupt(ion)?|corrupt-?(disk|file))$/, 'disk', 'corrupt', 'random'],
  [/^(wipe|wipe-?disk|amnesia|disk-?loss)$/, 'restore', 'empty', 'true'],
];

function formOf(word: string) {
  return FORMS.find(([pattern]) => pattern.test(word.toLowerCase().replaceAll('_', '-')));
}

/** Suggests a complete fault for an entry that names no fault type. */
export function exampleFor(
  { entries }: MapTree,
  timing: readonly string[],
  verbs: readonly string[],
  topology: Topology | null,
): { readonly span: Span; readonly message: string; readonly fixes: readonly Fix[] } | null {
  const others = entries.filter(({ key }) => !timing.includes(key));
  const named = entries.find(({ key }) => /^(target|node|selector|on)$/.test(key));
  const someNode = topology?.protocol.leaderRole ?? topology?.servers[0]?.name ?? 'n1';
  /** Replaces one entry by the fields of a fault, and drops the entry that named its target. */
  const fix = (entry: MapEntry, fields: readonly string[], rank: number, isGuess: boolean): Fix => {
    const edits = [rewriting(entry, fields), ...(named === undefined ? [] : [removing(named)])];
    if (named !== undefined && named.keySpan.start > entry.keySpan.start) edits.reverse();
    return { edits, words: `'${fields.join(', ')}'`, rank, ...(isGuess && { isGuess }) };
  };
  // The value of the entry may be the amount or the target. Validation decides which.
  const inForm = (entry: MapEntry, word: string, given: string | null): readonly Fix[] => {
    const [, verb, modifier, example] = formOf(word)!;
    const fields = (node: string, amount: string) => [
      verb === 'link' ? linkFrom(node, topology) : `${verb}: ${node}`,
      ...(others.some((other) => other !== entry && other.key === modifier) ? [] : [`${modifier}: ${amount}`]),
    ];
    // A network fault without a target applies to the whole network.
    const usual = verb === 'link' ? 'all' : someNode;
    const node = named === undefined ? usual : onOneLine(named.value);
    const readings = given === null ? [] : [fields(node, given), fields(given, example)];
    const isComplete = verb === 'link' && others.length === 1 && /^\d.*[a-z%]$/i.test(given ?? '');
    // With a trigger, the amount may be meant for that one message.
    const isExact = !/jitter|limit/i.test(word) && !entries.some(({ key }) => key === 'when');
    const fixes = [...readings, fields(node, example)].map((each, rank) =>
      fix(entry, each, rank, rank > 0 || !isComplete || !isExact),
    );
    // In `slowDisk: n1, latency: 50ms`, the second field gives the amount, so none is invented.
    const [amount, ...rest] = others.filter((other) => other !== entry);
    if (given !== null && named === undefined && amount !== undefined && rest.length === 0) {
      const subject = fields(given, example)[0]!;
      const meant = synonymOf(amount.key, Object.keys(faultNamed(verb)!.modifiers)) ?? modifier;
      const edits = [rewriting(entry, [subject]), renaming(amount.keySpan, amount.key, meant)];
      if (entry.keySpan.start < amount.keySpan.start) edits.reverse();
      fixes.unshift({ edits, words: `'${subject}, ${meant}: ${onOneLine(amount.value)}'`, rank: -1, isGuess: true });
    }
    // If the protocol does not tolerate the fault, the example needs a further step.
    return [...fixes, { ...fixes.at(-1)!, rank: fixes.length, isPartial: true }];
  };
  const typed = entries.find(({ key }) => /^(type|kind|action|fault|f|toxic)$/.test(key));
  const word = textOf(typed?.value ?? null);
  if (typed !== undefined && word !== null) {
    const verb = verbs.includes(word) ? word : synonymOf(word, verbs);
    const target = named === undefined ? null : onOneLine(named.value);
    const subject = { partition: 'halves', heal: 'all' }[verb ?? ''] ?? target;
    const field = verb === 'link' ? linkFrom(target ?? someNode, topology) : `${verb ?? verbs[0]}: ${subject ?? 'any'}`;
    return {
      span: typed.keySpan,
      message: `there is no field '${typed.key}': write the fault's name as the key and its target as the value`,
      fixes: formOf(word)
        ? inForm(typed, word, null)
        : [fix(typed, [field], 0, verb === null || !meansOnly(word, verb) || subject !== target || target === null)],
    };
  }
  // In `netem: n1, delay: 1s`, the correction should apply to the name of the fault.
  if (others.some(({ key }) => formOf(key) === undefined && suggestName(key, verbs) !== null)) return null;
  const known = others.find(({ key }) => formOf(key) !== undefined);
  if (known === undefined) return null;
  const fixes = inForm(known, known.key, onOneLine(known.value));
  return { span: known.keySpan, message: `'${known.key}' is not a fault`, fixes };
}

/** Reports a `nemesis` timing field that is used in `faults`, or vice versa. Returns true if it reported an error. */
export function isMisplaced(map: MapTree, entry: MapEntry, timing: readonly string[], problems: Problems): boolean {
  const { key, keySpan } = entry;
  const isScripted = timing.includes('at');
  const others = isScripted ? ['chance', 'every', 'times'] : ['at'];
  const meant = others.includes(key)
    ? key
    : isScripted && synonymOf(key, timing) === null && /^(prob|toxicity|interval|period|repeat|cron)/.test(key)
      ? synonymOf(key, others)
      : null;
  if (meant === null) return false;
  const isInterval = meant === 'times' && /\d\s*[a-z]+$/.test(textOf(entry.value) ?? '');
  if (meant === 'every' || isInterval) {
    problems.error(keySpan, `'${key}' is not a field of a scheduled fault`, {
      fixes: asRepeated(map, entry),
      suggestion:
        "Use 'at' and 'repeatEvery' for an exact interval. In 'nemesis', 'every' is the mean of random intervals.",
    });
    return true;
  }
  const [kind, section] = isScripted ? ['random or repeated', 'nemesis'] : ['scheduled', 'faults'];
  problems.error(keySpan, `'${key}' is for ${kind} faults`, {
    fixes: intoOtherList(map, entry, meant, section),
    suggestion:
      meant === 'times'
        ? "Write 'times' with 'at' and 'repeatEvery', or in an entry of 'nemesis'."
        : `Only entries of '${section}' have '${meant}'.`,
  });
  return true;
}
