import { readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { pathToFileURL } from 'node:url';
import { parse } from 'es-module-lexer';

/** Coverage tools and other loaders must see the real file. */
const OTHER_TOOLS = /(^|\s)(-r|--require|--import|--(experimental-)?loader|--inspect|--enable-source-maps)\b/;

/** Matches an import or export statement that may need the built-in protocols. */
const NEEDS_PROTOCOLS = /[*\\]|\b(protocols|defaultRegistry)\b/;

/** The URLs of the library with and without the built-in protocols. */
export interface LibraryUrls {
  readonly whole: string;
  readonly core: string;
}

/**
 * Returns a `data:` URL from which a JavaScript file can be imported without module hooks, or null if the file depends on
 * its location. Before Node 22.15, hooks start a thread, which takes a third of the time of a short command.
 *
 * @param library the URLs that replace the specifier `splitbrain`
 * @param query is appended to the file's URL in stack traces
 */
export async function standaloneUrl(file: string, library: LibraryUrls, query: string): Promise<string | null> {
  const flags = [...process.execArgv, process.env.NODE_OPTIONS ?? ''].join(' ');
  if (!/\.m?js$/.test(file) || process.env.NODE_V8_COVERAGE || OTHER_TOOLS.test(flags)) return null;
  try {
    let code = readFileSync(file, 'utf8').replace(/^\uFEFF/, '');
    for (const { type, specifier, start, end, importStart } of parse(code)[0].toReversed()) {
      if (type === 'dynamic' || specifier == null) return null;
      if (module.isBuiltin(specifier)) continue;
      if (specifier !== 'splitbrain') return null;
      const url = NEEDS_PROTOCOLS.test(code.slice(importStart, start)) ? library.whole : library.core;
      code = code.slice(0, start) + url.replaceAll("'", '%27') + code.slice(end);
    }
    const named = `${code}\n//# sourceURL=${pathToFileURL(realpathSync(file)).href.replaceAll("'", '%27')}${query}`;
    return `data:text/javascript;base64,${Buffer.from(named).toString('base64')}`;
  } catch {
    // Importing the real file reports the problem with its position.
    return null;
  }
}
