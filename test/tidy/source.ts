import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { fileURLToPath } from 'node:url';

/** A source file, with a repository-relative path that uses forward slashes. */
export interface Source {
  readonly path: string;
  readonly text: string;
}

/** A violation of a rule. */
export interface Finding {
  readonly path: string;
  /** The one-based line number. */
  readonly line: number;
  /** The suggested fix. */
  readonly advice: string;
}

export function formatFindings(findings: readonly Finding[]): string {
  return findings.map(({ path, line, advice }) => `${path}:${line}: ${advice}`).join('\n');
}

/** Reads every TypeScript file in a top-level directory. */
export function readSources(directory = 'src'): readonly Source[] {
  const root = fileURLToPath(new URL('../../', import.meta.url));
  return readdirSync(root + directory, { recursive: true, encoding: 'utf8' })
    .map((name) => `${directory}/${name.replaceAll('\\', '/')}`)
    .filter((path) => /\.tsx?$/.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(root + path, 'utf8') }));
}

/** Returns a file's folder in the core, such as `sim` for `src/core/sim/network/link.ts`, or else its layer. */
export function directoryOf(path: string): string {
  return /^src\/(?:core\/)?([^/]+)/.exec(path)![1]!;
}

const NEEDS_NODE = /^src\/((io|operations|cli|tools\/maelstrom|api\/testing|.+\/node)\/|programs\/node\.ts)/;
/** A page also loads scenarios, runs jobs and opens stored files. */
const PORTABLE = /^src\/operations\/(default-registry\.ts|jobs\/|store\/migrations\/)/;

/** Returns where a file may run: anywhere, or only in Node. */
export function runtimeOf(path: string): 'portable' | 'node' {
  return NEEDS_NODE.test(path) && !PORTABLE.test(path) ? 'node' : 'portable';
}

interface Import {
  /** A path from the root of the repository, or the name of a package. */
  readonly target: string;
  readonly typeOnly: boolean;
  /** Whether the module is loaded whenever its importer is. */
  readonly isEager: boolean;
  readonly line: number;
}

const STATEMENT = /^\s*(?:import|export)\s(type\s)?(?:[^'";]*\sfrom\s)?\s*'([^']+)'/gm;
/** `import('…')` as an expression or a type. */
const CALL = /\bimport\(\s*'([^']+)'\s*\)(\.\w)?/g;
const AUGMENTATION = /^declare module '(\.[^']+)'/gm;

export function importsOf({ path, text }: Source): readonly Import[] {
  const code = blank(text, { strings: 'keep' });
  const place = (specifier: string, match: RegExpExecArray) => ({
    target: specifier.startsWith('.') ? join(dirname(path), specifier) : specifier,
    line: lineAt(text, match.index + match[0].length),
  });
  const isAwaited = ({ index }: RegExpExecArray) => code.slice(0, index).trimEnd().endsWith('await');
  return [
    ...code.matchAll(AUGMENTATION).map((match) => ({ ...place(match[1]!, match), typeOnly: true, isEager: false })),
    ...code.matchAll(STATEMENT).map((match) => {
      const typeOnly = match[1] !== undefined;
      return { ...place(match[2]!, match), typeOnly, isEager: !typeOnly };
    }),
    ...code.matchAll(CALL).map((match) => {
      const typeOnly = match[2] !== undefined && !isAwaited(match);
      return { ...place(match[1]!, match), typeOnly, isEager: false };
    }),
  ];
}

export function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

type Frame = { readonly kind: 'code'; braces: number } | { readonly kind: 'template' };

/**
 * Replaces comments with spaces, and also string contents if `strings` is 'blank', so that prose is not mistaken for
 * code. Offsets, lines and code inside `${…}` are preserved.
 */
export function blank(text: string, { strings }: { readonly strings: 'keep' | 'blank' }): string {
  let result = '';
  const frames: Frame[] = [{ kind: 'code', braces: 0 }];
  const hide = (part: string) => part.replace(/[^\n]+/g, (line) => ' '.repeat(line.length));
  const emitString = (part: string) => (strings === 'keep' ? part : hide(part));
  for (let index = 0; index < text.length;) {
    const frame = frames.at(-1)!;
    const rest = text.slice(index, index + 2);
    const end =
      frame.kind === 'template'
        ? endOfTemplateText(text, index)
        : rest === '//' || rest === '/*'
          ? endOfComment(text, index)
          : -1;
    if (end > index) {
      result += frame.kind === 'template' ? emitString(text.slice(index, end)) : hide(text.slice(index, end));
      index = end;
    } else if (frame.kind === 'template') {
      if (text[index] === '`') frames.pop();
      else frames.push({ kind: 'code', braces: 0 });
      const width = text[index] === '`' ? 1 : 2;
      result += text.slice(index, index + width);
      index += width;
    } else if (endOfPlainCode(text, index) > index) {
      const stop = endOfPlainCode(text, index);
      result += text.slice(index, stop);
      index = stop;
    } else {
      const stop = endOfToken(text, index);
      const token = text.slice(index, stop);
      if (token === '`') frames.push({ kind: 'template' });
      else if (token === '{') frame.braces++;
      else if (token === '}' && frame.braces-- === 0 && frames.length > 1) frames.pop();
      result += token.length > 1 ? token[0] + emitString(token.slice(1, -1)) + token.at(-1) : token;
      index = stop;
    }
  }
  return result;
}

/** Returns the position of the next brace, or of the next character that may start a comment or a literal. */
function endOfPlainCode(text: string, start: number): number {
  const length = text.slice(start).search(/[{}/'"`]/);
  return length === -1 ? text.length : start + length;
}

function endOfComment(text: string, start: number): number {
  const end = text[start + 1] === '/' ? text.indexOf('\n', start) : text.indexOf('*/', start) + 2;
  return end <= start ? text.length : end;
}

/** Returns the position of the closing backtick or the next `${`. */
function endOfTemplateText(text: string, start: number): number {
  let index = start;
  while (index < text.length && text[index] !== '`' && text.slice(index, index + 2) !== '${') {
    index += text[index] === '\\' ? 2 : 1;
  }
  return index;
}

/** Returns the end of a token. A string or regular expression is one token, and so is every other character. */
function endOfToken(text: string, start: number): number {
  const quote = text[start]!;
  const isPattern = quote === '/' && /[=(,:[!&|?{};\n]\s*$/.test(text.slice(Math.max(0, start - 20), start));
  if (quote !== "'" && quote !== '"' && !isPattern) return start + 1;
  let inClass = false;
  for (let index = start + 1; index < text.length && text[index] !== '\n'; index++) {
    const character = text[index];
    if (character === '\\') index++;
    else if (isPattern && character === '[') inClass = true;
    else if (isPattern && character === ']') inClass = false;
    else if (character === quote && !inClass) return index + 1;
  }
  return start + 1;
}
