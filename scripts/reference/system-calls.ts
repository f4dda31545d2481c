/** Generates docs/reference/system-calls.md from the declarations of the native host. */
import type { Argument, Declaration } from '../../src/programs/native/calls/declaration.js';
import { CALLS } from '../../src/programs/native/calls/table.js';
import { OPTION_GROUPS } from '../../src/programs/native/descriptions/socket-options.js';

const listed = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');

function keysByValue(entries: readonly (readonly [string, string])[]): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const [key, value] of entries) groups.set(value, [...(groups.get(value) ?? []), key]);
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
      return text.replace(other, `As for \`${call}\`.`);
  }
  return text;
}

export function systemCallReference(): string {
  const groups = keysByValue(
    Object.keys(CALLS)
      .sort()
      .map((name) => [name, differencesOf(CALLS[name]!)]),
  );
  const rows = [...groups]
    .filter(([text]) => text !== '')
    .map(([text, names]) => `|${listed(names)}|${withoutRepetition(text, groups)}|`);
  return `# System calls

<!-- Generated from src/programs/native/calls. To regenerate: npx vitest run test/scenario/generated.quick.test.ts -u -->

This page lists what a [native program](native.md) can ask of its node, which imitates Linux 6.1. A *gap* is a request that
splitbrain [records as not simulated](native.md#what-is-not-simulated). A call that is not on this page fails with ENOSYS. It
is also a gap, unless the C library has its own fallback, as it does for \`clone3\` and \`rseq\`.

## Calls that Linux performs

\`arch_prctl\`, \`brk\`, \`mprotect\`, \`mremap\`, \`munmap\`, \`rt_sigreturn\` and \`sigaltstack\` affect only the calling process, so the real kernel
performs them. They take no virtual time.

## Calls with all their flags

${listed(groups.get('')!).replace(/(.{100,140}) /g, '$1\n')}.

## Calls with differences

If a call implements only some values of an argument, any value that its row does not name is a gap.

|Calls|Differences from Linux|
|-|-|
${rows.join('\n')}

## Socket options

|Options|Treatment|
|-|-|
${OPTION_GROUPS.map(({ names, note }) => `|${listed(names)}|${note}|`).join('\n')}
`;
}
