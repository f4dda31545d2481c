import { blank, type Finding, lineAt, type Source } from './source.ts';

/** The files that read source files, users' commands or the output of other programs. */
const READERS: readonly string[] = [
  // Reads the names and messages that earlier releases have stored.
  'src/operations/store/migrations/reports.ts',
  'src/operations/store/migrations/regressions.ts',
  'src/core/base/text/causes.ts',
  'src/cli/commands/new.ts',
  'src/core/runner/steps/play-command.ts',
  'src/operations/load/isolation/isolation.ts',
  'src/programs/async/guest/failure.ts',
  'src/programs/async/guest/gaps.ts',
  'src/programs/async/guest/modules/postgres/races.ts',
  'src/programs/native/stacks.ts',
  'src/programs/shared/causes.ts',
  'src/programs/shared/log-capture.ts',
  'src/programs/shared/node-name.ts',
  'src/programs/shared/printed-stacks.ts',
  'src/programs/wasm/go-module.ts',
  'src/programs/wasm/instance.ts',
  'src/programs/os/net/http-labels.ts',
  'src/io/build-tools.ts',
  'src/io/bundled-paths.ts',
  'src/programs/async/node/bundle.ts',
  'src/programs/native/node/installed-software.ts',
  'src/programs/wasm/node/go-tool.ts',
  'src/operations/load/project/imported-files.ts',
  'src/api/testing/vitest-plugin.ts',
];

/** A word beside a space marks a phrase, as opposed to a name. */
const WORD = '(?:[a-z]{2}:? | [a-z]{2})';
const SEARCH = '(?:startsWith|endsWith|includes|indexOf|split|match|replace|replaceAll)';
const PATTERNS = [
  new RegExp(`\\.${SEARCH}\\(\\s*(?:'[^'\\n]*|/[^/\\n]*)${WORD}`, 'g'),
  new RegExp(`/[^/\\s]*${WORD}[^/\\n]*/\\w*\\.(?:test|exec)\\(`, 'g'),
];

/** Reports searches for a phrase, which stop working silently when a message is reworded. */
export function checkPhrases({ path, text }: Source): readonly Finding[] {
  if (READERS.includes(path)) return [];
  const code = blank(text, { strings: 'keep' });
  return PATTERNS.flatMap((pattern) => [...code.matchAll(pattern)]).map(({ index }) => ({
    path,
    line: lineAt(text, index),
    advice: 'pass a typed fact instead of reading a message; if another program wrote it, list this file in READERS',
  }));
}
