import type { Folder } from './shell.ts';

/** A fenced code block: its language and its content. */
const block = /^```(\w*)\n(.*?)^```$/gms;
const fileName = /^(?:\/\/|#) ([\w.-]+)\n/;

/**
 * Follows a page as a reader would: writes blocks that begin with a file name, and runs commands (`$ …`). Returns the
 * page with the commands' real output. A block abridged with `…` lines is kept if it matches that output.
 *
 * @throws Error for any other block, because it could go stale unnoticed
 */
export function follow(page: string, folder: Folder): string {
  return page.replace(block, (whole, language: string, text: string) => {
    if (language === 'console') {
      const real = runAll(text, folder);
      return agrees(text, real) ? whole : `\`\`\`console\n${real}\`\`\``;
    }
    const name = fileName.exec(text)?.[1];
    if (name === undefined) throw new Error(`this block is neither a file nor commands:\n${whole}`);
    // JSON has no comments: there the name is not part of the file.
    folder.write(name, language === 'json' ? text.replace(fileName, '') : text);
    return whole;
  });
}

function runAll(text: string, folder: Folder): string {
  const commands = [...text.matchAll(/^\$ (.*)$/gm)].map((match) => match[1]!);
  if (commands.length === 0) throw new Error(`this block has no command:\n${text}`);
  const shown = commands.map((command) => `$ ${command}\n${steady(folder.run(command))}`);
  return `${shown.join('').trimEnd()}\n`;
}

/**
 * Formats output for the page: trims trailing spaces, appends a blank line, and masks the timer delays that the
 * nondeterministic example prints.
 */
function steady(output: string): string {
  const text = output
    .replace(/[ \t]+$/gm, '')
    .replace(/("delayUs":)\d+/g, '$1…')
    .trimEnd();
  return text === '' ? '' : `${text}\n\n`;
}

/** Whether the shown output matches the real output. A `…` line matches any number of lines. */
export function agrees(shown: string, real: string): boolean {
  const pieces = shown.split(/^…\n/m);
  if (pieces.length === 1) return shown === real;
  if (!real.startsWith(pieces[0]!) || !real.endsWith(pieces.at(-1)!)) return false;
  let from = 0;
  return pieces.every((piece) => {
    const at = real.indexOf(piece, from);
    from = at + piece.length;
    return at >= 0;
  });
}
