/** Finds the operations in a protocol's source whose results ECMAScript leaves to the processor and the engine. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { loadParser } from '../../io/build-tools.ts';
import { isFile } from '../../io/files.ts';
import { localModules } from '../../io/imports.ts';

const FUNCTION = '(?:a?(?:sin|cos|tan)h?|atan2|cbrt|exp|expm1|hypot|log|log1p|log2|log10|pow)';
const INEXACT = new RegExp(`^${FUNCTION}$`);
/** Spares most files the time to load the parser. */
const CANDIDATE = new RegExp(String.raw`Math\W+${FUNCTION}\b|=\s*Math\b(?!\.)|(?<![/*])\*\*(?![/*])`);

/** Describes the first use in each local module of a protocol, such as `Math.sin (jitter.js:7)`. */
export async function inexactMathIn(entry: string): Promise<readonly string[]> {
  return (await localModules(entry)).filter(isFile).flatMap((file) => {
    const use = firstInexactUse(readFileSync(file, 'utf8'));
    return use === null ? [] : `${use.name} (${basename(file)}:${use.line})`;
  });
}

export function firstInexactUse(code: string): { readonly name: string; readonly line: number } | null {
  if (!CANDIDATE.test(code)) return null;
  const tokens: string[] = [];
  const lines: number[] = [];
  try {
    // TypeScript has the same tokens as JavaScript, except for the sign of a decorator.
    const plain = code.replaceAll('@', ' ');
    for (const { start, end, loc, type } of loadParser().tokenizer(plain, { ecmaVersion: 'latest', locations: true })) {
      tokens.push(type.label === 'template' ? '' : code.slice(start, end));
      lines.push(loc!.start.line);
    }
  } catch {
    // The file has loaded, so this is syntax such as JSX. The tokens before it are still searched.
  }
  for (const [index, line] of lines.entries()) {
    const name = operationAt(tokens, index);
    if (name !== null) return { name, line };
  }
  return null;
}

function operationAt(tokens: readonly string[], index: number): string | null {
  const at = (offset: number) => tokens[index + offset] ?? '';
  if (at(0) === '**' || at(0) === '**=') return isExactPower(at(-1), at(1)) ? null : "'**'";
  if (at(0) !== 'Math') return null;
  if (at(2) === 'pow' && at(5) === ',' && isExactPower(at(4), at(7) === ')' ? at(6) : '')) return null;
  const isDestructured = at(-2) === '}' && at(-1) === '=' && at(1) !== '.';
  const names = isDestructured ? tokens.slice(tokens.lastIndexOf('{', index), index) : [at(2).replace(/['"]/g, '')];
  const name = names.find((each) => INEXACT.test(each));
  return name === undefined ? null : `Math.${name}`;
}

/** A power of 2 is assumed to have a whole exponent, as in an exponential backoff, unless a fraction is written there. */
function isExactPower(base: string, exponent: string): boolean {
  const operands = [base, exponent];
  if (operands.some((each) => /^\d+n$/.test(each))) return true;
  if (exponent === '2' || (base === '2' && !exponent.includes('.'))) return true;
  return operands.every((each) => /^\d+$/.test(each)) && Number.isSafeInteger(Number(base) ** Number(exponent));
}
