import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { basename, dirname } from 'node:path/posix';
import { invocation } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { expand, forwardSlashes, noSuchFile } from '../../../io/files.ts';
import { isPattern } from '../../../io/glob.ts';
import { decodeLeniently } from '../../../io/text-file.ts';
import { isCsvReport } from '../../../report/reporters/csv.ts';
import { resemblesCsvHistory } from '../readers/records/csv-header.ts';

/** File extensions of histories, optionally gzipped. */
const historyFile = /\.(edn|ndjson|jsonl|json|log|txt|jepsen|fressian|csv|tsv)(\.gz)?$/i;
const tableFile = /\.(csv|tsv)(\.gz)?$/i;
const HEADER_BYTES = 2 ** 16;

/** The files in a Jepsen test directory that contain its history, in order of preference. */
const ofOneTest = [
  'history.edn',
  'history.edn.gz',
  'history.txt',
  'history.txt.gz',
  'jepsen.log',
  'test.jepsen',
  'test.fressian',
];

/**
 * Expands files, directories and patterns to distinct histories. A test directory counts once.
 *
 * @throws UsageError if an argument matches no history
 */
export function findHistories(paths: readonly string[]): readonly string[] {
  return [...new Set(paths.flatMap(historiesBehind))];
}

/** Whether a file is a table that no argument names. It may hold something other than a history, such as latencies. */
export function isUnnamedTable(file: string, paths: readonly string[]): boolean {
  return tableFile.test(file) && !paths.map(forwardSlashes).includes(file);
}

export function hasHeaderOfHistory(table: string): boolean {
  try {
    return table.endsWith('.gz') || resemblesCsvHistory(decodeLeniently(startOf(table)));
  } catch {
    // A file that cannot be read may be a history.
    return true;
  }
}

function historiesBehind(path: string): readonly string[] {
  if (path === '-') return [path];
  if (!isPattern(path) && !existsSync(path))
    throw noSuchFile(path, `To record a history, run: ${invocation.program} run FILE --seed N --history out.ndjson`);
  const found = expand(forwardSlashes(path), historyFile);
  if (found instanceof UsageError) throw found;
  if (found.length === 1 && found[0] === forwardSlashes(path)) return found;
  const chosen = onePerTest(found).filter((file) => !(tableFile.test(file) && isOwnReport(file)));
  if (chosen.length === 0)
    throw new UsageError(
      `There is no history in ${path}.`,
      'The name of a history file must end in .edn, .json, .jsonl, .ndjson, .csv, .tsv, .log or .txt, optionally followed by .gz.',
    );
  return chosen;
}

function isOwnReport(table: string): boolean {
  try {
    const start = startOf(table).toString();
    // The file is still empty if the shell redirects this command's report to it.
    return start === '' || isCsvReport(start);
  } catch {
    // The check reports why the file cannot be read.
    return false;
  }
}

function startOf(file: string): Buffer {
  const bytes = Buffer.alloc(HEADER_BYTES);
  const descriptor = openSync(file, 'r');
  try {
    return bytes.subarray(0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}

function onePerTest(files: readonly string[]): readonly string[] {
  const rankOf = (file: string) => ofOneTest.indexOf(basename(file));
  const best = new Map<string, string>();
  for (const file of files.filter((each) => rankOf(each) >= 0)) {
    const known = best.get(dirname(file));
    if (known === undefined || rankOf(file) < rankOf(known)) best.set(dirname(file), file);
  }
  return files.filter((file) => {
    // A test may store parts of its history in subdirectories.
    const tests = [...best.keys()].filter(
      (directory) => dirname(file) === directory || file.startsWith(`${directory}/`),
    );
    const outermost = tests.reduce<string | null>(
      (left, right) => (left === null || right.length < left.length ? right : left),
      null,
    );
    return outermost === null || best.get(outermost) === file;
  });
}
