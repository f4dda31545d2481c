import { rustNameOf } from './rust-symbols.ts';

/** Rust's legacy mangling appends a hash of the function's type to each name. */
const RUST_HASH = /^h[0-9a-f]{16}$/;

/**
 * Returns the qualified name of a C++ or Rust function, as in `store::Log::append`. Only plain nested names are decoded
 * (Itanium C++ ABI, section 5.1.5). Any other symbol is returned unchanged, so that `c++filt` still accepts it.
 */
export function readableName(symbol: string): string {
  return rustNameOf(symbol) ?? nestedNameOf(symbol);
}

function nestedNameOf(symbol: string): string {
  const [prefix = '', nesting] = /^_Z(?:(N)K?|L?)/.exec(symbol) ?? [];
  const parts: string[] = [];
  let rest = symbol.slice(prefix.length);
  while (prefix !== '' && /^\d/.test(rest) && (nesting !== undefined || parts.length === 0)) {
    const [digits] = /^\d+/.exec(rest)!;
    const end = digits.length + Number(digits);
    parts.push(rest.slice(digits.length, end));
    rest = rest.slice(end);
  }
  const isPlain = nesting === undefined ? !/^[IB]/.test(rest) : rest.startsWith('E');
  if (isPlain && RUST_HASH.test(parts.at(-1) ?? '')) return parts.slice(0, -1).map(unescapeRust).join('::');
  if (parts.length === 0 || !isPlain || parts.some((part) => /\$|^_GLOBAL_/.test(part))) return symbol;
  return parts.join('::');
}

const RUST_ESCAPES: Readonly<Record<string, string>> = { LT: '<', GT: '>', RF: '&', BP: '*', LP: '(', RP: ')', C: ',' };

/** Rust's legacy mangling writes `<T as a::B>` as `_$LT$T$u20$as$u20$a..B$GT$`. */
function unescapeRust(part: string): string {
  return part
    .replace(/^_(?=\$)/, '')
    .replaceAll('..', '::')
    .replace(/\$(?:u([\da-f]{2})|([A-Z]+))\$/g, (text, code: string | undefined, name: string) =>
      code === undefined ? (RUST_ESCAPES[name] ?? text) : String.fromCharCode(Number.parseInt(code, 16)),
    );
}
