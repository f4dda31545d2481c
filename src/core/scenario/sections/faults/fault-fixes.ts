import { isInexact, suggestName } from '../../../options/synonyms.ts';
import { onOneLine } from '../../fixes/apply.ts';
import { type Fix, offering, removing, renamedTo, renaming, replacing, rewriting } from '../../fixes/fix.ts';
import { entryOf, type MapEntry, type MapTree, textOf, valueAt } from '../../text/tree.ts';
import { rolesOf, type Topology } from '../topology.ts';
import { subjectsOf } from './trigger.ts';

// Candidate fixes that rewrite a fault entry.

/** Rewrites a whole entry. Fields keep their order; a field that `changes` maps to no text is dropped. */
function rewritten(map: MapTree, changes: Readonly<Record<string, readonly string[]>>): string {
  const fields = map.entries.flatMap(({ key, value }) =>
    Object.hasOwn(changes, key) ? changes[key]! : [`${key}: ${onOneLine(value)}`],
  );
  return `{ ${fields.join(', ')} }`;
}

function hasAny(map: MapTree, keys: readonly string[]): boolean {
  return map.entries.some(({ key }) => keys.includes(key));
}

/** A restart takes no time. With a duration, the user means a node that is down for that long. */
export function lastingRestart({ key, keySpan }: MapEntry): readonly Fix[] {
  const verbs = key === 'restart' ? ['crash', 'stop'] : [];
  return verbs.map((verb) => ({ edits: [renaming(keySpan, key, verb)], words: `'${verb}'`, isGuess: true }));
}

/** `slow` multiplies processing times. A node that is slower by a duration has a delay on its links. */
export function slowByDuration(map: MapTree, topology: Topology | null): readonly Fix[] {
  const [slow, by] = [entryOf(map, 'slow'), entryOf(map, 'by')];
  if (slow === null || by === null || !/\d\s*(us|ms|s)$/.test(textOf(by.value) ?? '')) return [];
  const link = linkFrom(onOneLine(slow.value), topology);
  const edits = [rewriting(slow, [link]), renaming(by.keySpan, 'by', 'delay')];
  const words = `'${link}, delay: ${onOneLine(by.value)}'`;
  return [{ edits: slow.keySpan.start < by.keySpan.start ? edits.reverse() : edits, words, isGuess: true }];
}

/** The links from a target to every other server, unless the target already names both ends. */
export function linkFrom(target: string, topology: Topology | null): string {
  if (/^\{ (from|to):/.test(target)) return `link: ${target}`;
  return `link: { from: ${endOfLink(target, topology)}, to: all }`;
}

/** At the end of a link, a role that several nodes share gets a warning unless the selector says that it means one. */
export function endOfLink(target: string, topology: Topology | null): string {
  const isShared = topology !== null && rolesOf(topology).includes(target) && target !== topology.protocol.leaderRole;
  return isShared ? `{ any: 1, of: ${target} }` : target;
}

/** `after: prepare` names a message, and so means a trigger. */
export function triggersFor(entry: MapEntry, topology: Topology | null): readonly Fix[] {
  if (!/^(after|before|on|upon|during)$/.test(entry.key)) return [];
  const isAfter = entry.key === 'after';
  if (entry.value.kind === 'map') {
    const send = isAfter ? entryOf(entry.value, 'send') : null;
    const edits = [
      ...(send === null ? [] : [renaming(send.keySpan, 'send', 'sent')]),
      renaming(entry.keySpan, entry.key, 'when'),
    ];
    // `send` and `deliver` fire before their event, and the other triggers after it.
    const isGuess = isAfter ? hasAny(entry.value, ['deliver']) : !hasAny(entry.value, ['send', 'deliver']);
    return isAfter || entry.key === 'before'
      ? [{ edits, words: send === null ? "'when'" : "'when' with 'sent'", isPartial: true, isGuess, rank: -1 }]
      : [];
  }
  const word = textOf(entry.value);
  const type = word === null || topology === null ? null : suggestName(word, subjectsOf('send', topology).names);
  if (type === null) return [];
  return [isAfter ? 'sent' : 'send', 'deliver'].map((event) => {
    const field = `when: { ${event}: ${type} }`;
    return { edits: [rewriting(entry, [field])], words: `'${field}'`, isGuess: true };
  });
}

/** `permanent: true` is a duration. */
export function asForever(entry: MapEntry): readonly Fix[] {
  const isSet = entry.value.kind === 'scalar' && entry.value.value === true;
  if (!isSet || suggestName(entry.key, ['forever']) === null) return [];
  const { isGuess = false } = renamedTo(entry.keySpan, entry.key, 'forever');
  return [{ edits: [rewriting(entry, ['for: forever'])], words: "'for: forever'", isGuess }];
}

/** `crash: follower, count: 2` selects the number of nodes in the wrong place. */
export function countInTarget(map: MapTree, verb: string, count: MapEntry, topology: Topology | null): readonly Fix[] {
  const target = valueAt(map, verb)!;
  const role = textOf(target) ?? '';
  const isRole = topology !== null && rolesOf(topology).includes(role);
  if (!isRole && role !== 'any') return [];
  const selector = `{ any: ${onOneLine(count.value)}${isRole ? `, of: ${role}` : ''} }`;
  const edits = [removing(count), replacing(target.span, selector)];
  // If the fault can repeat, or its target is a single node, the count may be the number of times.
  const isGuess = !hasAny(map, ['at']) || hasAny(map, ['repeatEvery']) || role === topology?.protocol.leaderRole;
  return [
    {
      edits: target.span.start < count.keySpan.start ? edits : edits.reverse(),
      words: `'${verb}: ${selector}'`,
      isGuess,
    },
  ];
}

/** Moves a field of the trigger into `when`. */
export function intoTrigger(map: MapTree, entry: MapEntry): readonly Fix[] {
  const when = entryOf(map, 'when');
  if (when?.value.kind !== 'map') return [];
  const trigger = onOneLine({ ...when.value, entries: [...when.value.entries, entry] });
  const edits = [removing(entry), rewriting(when, [`when: ${trigger}`])];
  return [{ edits: when.keySpan.start < entry.keySpan.start ? edits : edits.reverse(), words: `'when: ${trigger}'` }];
}

/** An interval in a scheduled fault is exact. Without a start time, the user may have meant a random fault instead. */
export function asRepeated(map: MapTree, entry: MapEntry): readonly Fix[] {
  if (entryOf(map, 'at') !== null)
    return [
      {
        edits: [renaming(entry.keySpan, entry.key, 'repeatEvery')],
        words: "'repeatEvery'",
        isGuess: isInexact(entry.key, 'every'),
      },
    ];
  const interval = onOneLine(entry.value);
  const fields = [`at: ${interval}`, `repeatEvery: ${interval}`];
  const words = `Write '${fields.join(', ')}' for an exact interval. In 'nemesis', 'every' is the mean of random intervals.`;
  return [offering(words, rewriting(entry, fields))];
}

/** Moves an entry from `faults` to `nemesis`, or back. `field` is the timing field that belongs to the other list. */
export function intoOtherList(map: MapTree, { key, value }: MapEntry, field: string, list: string): readonly Fix[] {
  const at = valueAt(map, 'at');
  const start: Record<string, string[]> =
    list === 'nemesis' && at !== null ? { at: [`between: [${onOneLine(at)}, end]`] } : {};
  const text = rewritten(map, { ...start, [key]: [`${field}: ${onOneLine(value)}`] });
  // The offset of an entry in block style is that of its first key, so it is put in flow style before it is removed.
  const end = map.entries.at(-1)!.value.span.end;
  const isBlock = map.span.source.text[map.span.start] !== '{';
  const edits = [
    ...(isBlock ? [replacing({ ...map.span, end }, '{}')] : []),
    { kind: 'remove', at: map.span.start } as const,
    { kind: 'set', path: [list, '-'], text } as const,
  ];
  const words = `Move the entry to '${list}', as '${text}'.`;
  // An entry with both a start time and random timing would lose one of them in either list.
  const isGuess = at !== null && (list === 'nemesis' || hasAny(map, ['every', 'chance']));
  return [{ edits, words, isGuess }];
}
