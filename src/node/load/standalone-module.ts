import { readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { pathToFileURL } from 'node:url';
import { parse } from 'es-module-lexer';

/** Coverage tools and other loaders must see the real file. */
const OTHER_TOOLS = /(^|\s)(-r|--require|--import|--(experimental-)?loader|--inspect|--enable-source-maps)\b/;

/**
 * Returns a `data:` URL from which a JavaScript file can be imported without module hooks, or null if the file depends on
 * its location. Before Node 22.15, hooks start a thread, which takes a third of the time of a short command.
 *
 * @param library the URL that replaces the specifier `splitbrain`
 * @param query is appended to the file's URL in stack traces
 */
export async function standaloneUrl(file: string, library: string, query: string): Promise<string | null> {
  const flags = [...process.execArgv, process.env.NODE_OPTIONS ?? ''].join(' ');
  if (!/\.m?js$/.test(file) || process.env.NODE_V8_COVERAGE || OTHER_TOOLS.test(flags)) return null;
  try {
    let code = readFileSync(file, 'utf8').replace(/^\uFEFF/, '');
    for (const { type, specifier, start, end } of parse(code)[0].toReversed()) {
      if (type === 'dynamic' || specifier == null) return null;
      if (specifier === 'splitbrain') code = code.slice(0, start) + library.replaceAll("'", '%27') + code.slice(end);
      else if (!module.isBuiltin(specifier)) return null;
    }
    const named = `${code}\n//# sourceURL=${pathToFileURL(realpathSync(file)).href.replaceAll("'", '%27')}${query}`;
    return `data:text/javascript;base64,${Buffer.from(named).toString('base64')}`;
  } catch {
    // Importing the real file reports the problem with its position.
    return null;
  }
}
