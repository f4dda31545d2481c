/** The text of `explain system-calls`. It is derived from the declarations of the calls. */

import { OPTION_GROUPS } from '../descriptions/socket-options.ts';
import type { Argument, Declaration } from './declaration.ts';
import { CALLS } from './table.ts';

export interface SystemCallReference {
  readonly about: string;
  readonly details: readonly { readonly title: string; readonly lines: readonly string[] }[];
}

const listed = (names: readonly string[]) => names.join(', ');

function keysByValue(entries: readonly (readonly [string, string])[]): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const [key, value] of entries) groups.getOrInsert(value, []).push(key);
  return groups;
}

function sentencesAbout(name: string, { support, whyUnused }: Argument): string[] {
  if (whyUnused !== undefined) return [`Ignores \`${name}\`, because ${whyUnused}.`];
  if (support === undefined) return [];
  const { implemented = [], modifiers = [], ignored = {}, missing = [], others } = support;
  const reasons = [...keysByValue(Object.entries(ignored))];
  const sentences = reasons.map(([reason, names]) => `Ignores ${listed(names)}, because ${reason}.`);
  if (others === undefined) {
    if (implemented.length > 0) sentences.unshift(`Implements only ${listed([...implemented, ...modifiers])}.`);
    else sentences.push(`Any other value of \`${name}\` is a gap.`);
  } else if (missing.length > 0) sentences.push(`${listed(missing)} ${missing.length > 1 ? 'are gaps' : 'is a gap'}.`);
  return sentences;
}

function differencesOf({ args, note }: Declaration): string {
  const sentences = Object.entries(args).flatMap(([name, argument]) => sentencesAbout(name, argument));
  return [...sentences, note ?? ''].join(' ').trim();
}

/** A shorter text is easier to read again than to look up. */
const LONGEST_REPEATED_TEXT = 100;

/** Refers to another call if the text begins with all of that call's differences. */
function withoutRepetition(text: string, groups: ReadonlyMap<string, readonly string[]>): string {
  for (const [other, [call]] of groups) {
    if (other.length > LONGEST_REPEATED_TEXT && text.startsWith(`${other} `))
      return text.replace(other, `As for ${call}.`);
  }
  return text;
}

const PERFORMED_BY_LINUX = ['arch_prctl', 'brk', 'mprotect', 'mremap', 'munmap', 'rt_sigreturn', 'sigaltstack'];

export function systemCallReference(): SystemCallReference {
  const groups = keysByValue(
    Object.keys(CALLS)
      .sort()
      .map((name) => [name, differencesOf(CALLS[name]!)]),
  );
  const differences = [...groups]
    .filter(([text]) => text !== '')
    .map(([text, names]) => `${listed(names)}: ${withoutRepetition(text, groups)}`);
  return {
    about:
      'What a native program can ask of its node, which imitates Linux 6.1. A gap is a request that splitbrain records as not ' +
      'simulated. If a call implements only some values of an argument, any other value is a gap. A call that is not listed fails ' +
      'with ENOSYS. It is also a gap, unless the C library has its own fallback, as it does for clone3 and rseq.',
    details: [
      {
        title: 'Calls that Linux performs',
        lines: [`${listed(PERFORMED_BY_LINUX)}: These affect only the calling process, and take no virtual time.`],
      },
      { title: 'Calls with all their flags', lines: [listed(groups.get('')!)] },
      { title: 'Calls with differences', lines: separated(differences) },
      {
        title: 'Socket options',
        lines: separated(OPTION_GROUPS.map(({ names, note }) => `${listed(names)}: ${note}`)),
      },
    ],
  };
}

/** Most items wrap, so an empty line shows where the next one begins. */
function separated(items: readonly string[]): readonly string[] {
  return items.flatMap((item) => ['', item]).slice(1);
}
