import { invocation } from '../../../base/text/commands.ts';
import { faultNamed } from '../../../faults/traits.ts';
import { restore } from '../../../faults/verbs/backup.ts';
import { block, isolate } from '../../../faults/verbs/cuts.ts';
import { link } from '../../../faults/verbs/link.ts';
import { wordsOf } from '../../../options/synonyms.ts';
import { onOneLine } from '../../fixes/apply.ts';
import { type Fix, removing, rewriting } from '../../fixes/fix.ts';
import type { Problems } from '../../text/problem.ts';
import { type MapEntry, type MapTree, textOf, valueAt } from '../../text/tree.ts';
import type { Topology } from '../topology.ts';
import { endOfLink, linkFrom } from './fault-fixes.ts';

// Recognises an invalid fault entry by what its words mean, wherever they stand. For example, `wipeDisk: n1`,
// `crash: n1, wipe: true` and `crash: n1, disk: lost` all ask for `restore`.

/** An invalid entry without its timing. */
interface Request {
  /** The field whose value is the target. */
  readonly subject: MapEntry;
  readonly others: readonly MapEntry[];
  /** The words of the keys, and of the values other than the target, each between spaces. */
  readonly words: string;
  readonly topology: Topology | null;
}

interface Meaning {
  readonly message: string;
  /** Matches the words of a request that can mean nothing else. For other words, the fault is a guess. */
  readonly exact: RegExp;
  /** Returns the fields of each fault that the user may have meant. */
  faults(request: Request): readonly (readonly string[])[];
}

const has = (words: string, alternatives: string): boolean => new RegExp(` (${alternatives}) `).test(words);

const lostDisk: Meaning = {
  message: `a lost disk is the fault '${restore.verb}'`,
  exact: /^( (crash|kill|stop|disk|data|state|storage|wiped?|erased?|amnesia|los[est]|empty|keep|true|false))+ $/,
  faults({ subject, words }) {
    const isKept = has(words, 'keeps?|persist\\w*|preserve');
    const isLost =
      has(words, 'disk|data|state|storage|volume') &&
      has(words, 'los[est]+|empty|blank|fresh|clear|destroy\\w*|replace\\w*|delete\\w*');
    const isMeant = has(words, 'false') ? isKept : isLost || has(words, 'wipe\\w*|erase\\w*|amnesia|reformat');
    return isMeant && !has(words, 'unsynced') ? [[`restore: ${onOneLine(subject.value)}`, 'empty: true']] : [];
  },
};

const oneWayCut: Meaning = {
  message: `a cut in one direction is the fault '${block.verb}'`,
  exact:
    /^( (partition|isolate|cut|block|drop|direction|one ?way|asymmetric|(in|out)(bound)?|incoming|outgoing|true))+ $/,
  faults({ subject: { value }, words, topology }) {
    const isInbound = has(words, 'in|inbound|incoming|ingress|deaf');
    const isOutbound = has(words, 'out|outbound|outgoing|egress|mute');
    const isOneWay = has(words, 'false')
      ? has(words, 'symmetric|bidirectional')
      : isInbound || isOutbound || has(words, 'one ?way|asymmetric|unidirectional');
    const isCut = has(words, 'partition|isolat\\w+|cut|block|drop|disconnect|deaf|mute|one ?way|asymmetric');
    if (!isOneWay || !isCut || has(words, '\\d+\\w*')) return [];
    if (value.kind === 'map' && valueAt(value, 'from') !== null) return [[`block: ${onOneLine(value)}`]];
    const isPair = value.kind === 'list' && value.items.length === 2 && !has(words, isolate.verb);
    const [own, rest] = isPair ? value.items.map(onOneLine) : [endOfLink(onOneLine(value), topology), 'all'];
    return [
      ...(isOutbound ? [] : [[`block: { from: ${rest}, to: ${own} }`]]),
      ...(isInbound ? [] : [[`block: { from: ${own}, to: ${rest} }`]]),
    ];
  },
};

const slowLink: Meaning = {
  message: `a slow network is the fault '${link.verb}'`,
  exact: /^ slow (link|net|network) (by|delay|latency) /,
  faults({ subject, others: [amount], words, topology }) {
    const isSlow = has(` ${wordsOf(subject.key).join(' ')} `, 'slow\\w*|laggy|delayed|degrade\\w*|congest\\w*');
    const isNetwork = has(words, 'link|net|network|latency|delay|lag') && !has(words, 'disk|io|f?sync|cpu|clock');
    if (!isSlow || !isNetwork || !/\d\s*(us|ms|s)$/.test(textOf(amount?.value ?? null) ?? '')) return [];
    return [[linkFrom(onOneLine(subject.value), topology), `delay: ${onOneLine(amount!.value)}`]];
  },
};

/**
 * Reports an entry whose words describe another fault. Returns true if it reported an error.
 *
 * @param verb the field that names a fault, if there is one
 */
export function reportMeantFault(
  map: MapTree,
  verb: MapEntry | undefined,
  timing: readonly string[],
  topology: Topology | null,
  problems: Problems,
): boolean {
  const fields = map.entries.filter(({ key }) => !timing.includes(key));
  const subject = verb ?? fields[0];
  const others = fields.filter((field) => field !== subject);
  // With more fields, a replacement would drop some of what the user wrote.
  if (subject === undefined || others.length > 1) return false;
  const written = [
    subject.key,
    ...others.flatMap(({ key, value }) => [key, value.kind === 'scalar' ? value.text : '']),
  ];
  const request = { subject, others, topology, words: ` ${wordsOf(written.join(' ')).join(' ')} ` };
  for (const { message, exact, faults } of [lostDisk, oneWayCut, slowLink]) {
    const doubt = exact.test(request.words) ? {} : ({ isGuess: true, isPartial: true } as const);
    const fixes = faults(request).map((meant) => ({ ...replacement(request, meant), ...doubt }));
    if (fixes.length === 0) continue;
    const { keySpan } = verb === undefined ? subject : (others[0] ?? subject);
    problems.error(keySpan, message, {
      fixes,
      suggestion: `For an example, run: ${invocation.program} explain faults`,
    });
    return true;
  }
  return false;
}

function replacement({ subject, others }: Request, fields: readonly string[]): Fix {
  const edits = [subject, ...others]
    .sort((a, b) => b.keySpan.start - a.keySpan.start)
    .map((field) => (field === subject ? rewriting(field, fields) : removing(field)));
  // A restart takes no time, but its replacement would keep the node down until the user adds `for`.
  return {
    edits,
    words: `'${fields.join(', ')}'`,
    ...(faultNamed(subject.key)?.momentary && { isGuess: true, isPartial: true }),
  };
}
