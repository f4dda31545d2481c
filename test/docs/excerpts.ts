import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, splitbrain } from '../cli/binary.ts';
import { agrees } from './page.ts';

/** Reads a page from docs/. */
export function page(path: string): string {
  return readFileSync(join(root, 'docs', path), 'utf8');
}

/** Returns the section under a heading, up to the next heading of the same or a higher level. */
export function section(text: string, heading: string): string {
  const lines = text.split('\n');
  // A comment in a code block is not a heading.
  const outline = text.replace(/^```.*?^```$/gms, (block) => block.replace(/^#/gm, ' ')).split('\n');
  const start = outline.findIndex((line) => /^#+ /.test(line) && line.replace(/^#+ /, '') === heading);
  if (start < 0) throw new Error(`the page has no heading '${heading}'`);
  const level = outline[start]!.indexOf(' ');
  const length = outline.slice(start + 1).findIndex((line) => /^#+ /.test(line) && line.indexOf(' ') <= level);
  return lines.slice(start + 1, length < 0 ? undefined : start + 1 + length).join('\n');
}

/** Returns the body rows of all tables, with backticks removed. */
export function rows(text: string): readonly (readonly string[])[] {
  const lines = text.split('\n');
  return lines
    .filter(
      (line, index) => line.startsWith('|') && !/^\|[-|\s]+$/.test(line) && !/^\|[-|]+$/.test(lines[index + 1] ?? ''),
    )
    .map((line) =>
      line
        .slice(1, line.trimEnd().lastIndexOf('|'))
        .split(/(?<!\\)\|/)
        .map((cell) => cell.trim().replaceAll('`', '').replaceAll('\\|', '|')),
    );
}

/** First cells of all rows. */
export function names(text: string): readonly string[] {
  return rows(text).map(([name]) => name!);
}

/** Writes the files that a page shows: fenced blocks whose first line is a comment with the file name. */
export function writeFiles(text: string, directory: string): void {
  for (const [, content, name] of text.matchAll(
    /^```(?:yaml|js|ts|edn|csv)\n((?:#|\/\/|;) ([\w-]+\.(?:yaml|m?js|ts|edn|csv))\b.*?)^```$/gms,
  )) {
    writeFileSync(join(directory, name!), content!);
  }
}

/** Writes the files of a page next to a copy of the bundled scenarios and example protocols, as in a checkout. */
export function layOut(text: string, directory: string): void {
  for (const folder of ['scenarios', 'examples/protocols']) {
    cpSync(join(root, folder), join(directory, folder), { recursive: true });
  }
  writeFiles(text, directory);
}

/**
 * Returns the page with the actual output in each `console` block, followed by `[exit N]` if the exit code is not 0. A block that
 * abbreviates its output with `…` lines is kept if the remaining lines appear in order. Wall-clock times are omitted.
 *
 * @param run runs one command of the page
 */
export function withRealOutput(text: string, directory: string, run: Runner = fromCheckout): string {
  return text.replace(/^```console\n(.*?)^```$/gms, (shown, body: string) => {
    const real = body
      .split('\n')
      .filter((line) => line.startsWith('$ '))
      .map((line) => `${line}\n${outputOf(line.slice(2), directory, run)}`)
      .join('\n');
    return agrees(body, real) ? shown : `\`\`\`console\n${real}\`\`\``;
  });
}

type Runner = (words: readonly string[], directory: string) => { code: number | null; stdout: string; stderr: string };

const fromCheckout: Runner = ([program, ...args], directory) => {
  if (program !== 'splitbrain') throw new Error(`Expected a splitbrain command, not '${program}'.`);
  return splitbrain(args, { directory });
};

function outputOf(command: string, directory: string, run: Runner): string {
  const words = [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare!);
  if (words[0] === 'head') return head(words.slice(1), directory);
  const { code, stdout, stderr } = run(words, directory);
  // A snapshot update must never record a crash.
  if (code === 70 || code === null) throw new Error(`${command}: ${stderr}`);
  const diagnostics = stderr.replace(/^\d+ seeds? in .*\n/m, '');
  const output = `${stdout}${diagnostics}`.trimEnd();
  return `${output === '' ? '' : `${output}\n`}${code === 0 ? '' : `[exit ${code}]\n`}`;
}

/** `head -3 file` */
function head([count = '-10', file = '']: readonly string[], directory: string): string {
  const lines = readFileSync(join(directory, file), 'utf8').split('\n');
  return `${lines.slice(0, -Number(count)).join('\n')}\n`;
}
