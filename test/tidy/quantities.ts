import { blank, type Finding, lineAt, type Source } from './source.ts';

/** The files that write the formats of other programs, which must not follow splitbrain's. */
const FOREIGN_FORMATS: readonly string[] = [
  'src/tools/maelstrom/log.ts',
  'src/programs/native/files/special-files.ts',
  'src/report/traces/shiviz.ts',
];

const BY_THOUSANDS = String.raw`/ (?:1_?000(?:_?000)?|1e[36])\b`;
const IN_PLACEHOLDER = String.raw`\$\{[^{}\n]*`;

const MISTAKES: readonly (readonly [pattern: string, instead: string])[] = [
  [`${IN_PLACEHOLDER}${BY_THOUSANDS}`, 'use duration, span, instant or src/core/base/text/written-durations.ts'],
  [String.raw`${BY_THOUSANDS}\)\.to(?:Fixed|Precision)\(`, 'use span or instant'],
  [String.raw`\bfigure\([^;\n]*${BY_THOUSANDS}, 'ms'`, 'use span'],
  [String.raw`${IN_PLACEHOLDER}(?:\* 100\b|\b100 \*)[^{}\n]*\} %`, 'use share'],
  [String.raw`=== 1 \? '(?:1 )?(\w+)' : (?:'|\x60\$\{[\w.]+\} )\1s['\x60]`, 'use plural'],
];

/** Reports quantities that are formatted outside `src/core/base/text`, because one value would then have several forms. */
export function checkQuantities({ path, text }: Source): readonly Finding[] {
  if (path.startsWith('src/core/base/text/') || FOREIGN_FORMATS.includes(path)) return [];
  const code = blank(text, { strings: 'keep' });
  return MISTAKES.flatMap(([pattern, instead]) =>
    [...code.matchAll(new RegExp(pattern, 'g'))].map(({ index }) => ({
      path,
      line: lineAt(text, index),
      advice: `leave the formatting of quantities to src/core/base/text/quantities.ts: ${instead}`,
    })),
  );
}
