import type * as Files from 'node:fs';
import { entryModule } from '../../environment/package-root.js';
import { type Next, registerHooks } from './module-hooks.js';
import { stripsTypes, usesTsx } from './typescript.js';

/**
 * The prefix of the URL query that makes Node reload a module. The resolve hook adds the same query to the module's
 * imports.
 */
export const REVISION_MARK = '?splitbrain-revision=';

/** A suffix that is appended to the URL of a protocol file, so that the resolve hook recognises the file. */
const PROTOCOL_MARK = '?splitbrain-protocol';

let isRegistered = false;
let precedesTsx = false;

/**
 * Imports a file as an ES module, regardless of the nearest package.json. `splitbrain` resolves to this installation
 * wherever the file is, because a second copy of the classes would fail `instanceof` checks.
 */
export function importWithHooks(url: string): Promise<{ readonly default?: unknown }> {
  // The hooks that were registered last run first. Ours must precede tsx's, which would hide the protocol's mark.
  if (!isRegistered || precedesTsx !== usesTsx()) {
    isRegistered = true;
    precedesTsx = usesTsx();
    registerHooks(createHooks, {
      library: entryModule('index.js').href,
      protocolMark: PROTOCOL_MARK,
      revisionMark: REVISION_MARK,
      typeScriptFormat: stripsTypes() ? 'module-typescript' : 'module',
    });
  }
  return import(url + PROTOCOL_MARK);
}

type Settings = Readonly<Record<'library' | 'protocolMark' | 'revisionMark' | 'typeScriptFormat', string>>;

interface Resolved {
  readonly url: string;
  readonly format?: string;
}

function createHooks(settings: Settings, loadPackage: NodeJS.Require): object {
  const { library, protocolMark, revisionMark, typeScriptFormat } = settings;
  const files: typeof Files = loadPackage('node:fs');
  /** The URLs of the protocol files and of the TypeScript modules that they import. */
  const protocolUrls = new Set<string>();
  const asModule = (found: Resolved): Resolved => {
    if (/\.js(\?|$)/.test(found.url)) return { ...found, format: 'module' };
    return /\.ts(\?|$)/.test(found.url) ? { ...found, format: typeScriptFormat } : found;
  };
  /**
   * In a CommonJS package, tsx compiles `import` to `require`, which bypasses these hooks. A TypeScript file is therefore
   * left as CommonJS only if it uses CommonJS.
   */
  const isTypeScriptModule = (url: string): boolean => {
    if (!/\.ts(\?|$)/.test(url)) return false;
    const text = files.readFileSync(new URL(url), 'utf8');
    return /^\s*(import|export)\b/m.test(text) && !/\b(require\(|module\.exports|__dirname|__filename)/.test(text);
  };
  /** Adds the importer's revision to the URL of a local file. */
  const withRevision = (found: Resolved, parent: string): Resolved => {
    const at = parent.indexOf(revisionMark);
    return at >= 0 && !found.url.includes('?') ? { ...found, url: found.url + parent.slice(at) } : found;
  };
  const asImport = (found: Resolved, parent = ''): Resolved => {
    if (!found.url.startsWith('file:') || found.url.includes('/node_modules/')) return found;
    // tsx appends a query of its own to the URL of a file that it takes for CommonJS.
    const url = found.url.replace(/(%3F|\?)tsx-commonjs.*/, '');
    if (!protocolUrls.has(parent) || !isTypeScriptModule(url)) return withRevision(found, parent);
    return asProtocol(withRevision({ ...found, url }, parent));
  };
  const asProtocol = (found: Resolved): Resolved => {
    protocolUrls.add(found.url);
    return asModule(found);
  };
  return {
    resolve(specifier: string, context: { readonly parentURL?: string }, next: Next<Resolved>) {
      if (specifier === 'splitbrain') return { url: library, format: 'module', shortCircuit: true };
      const isProtocol = specifier.endsWith(protocolMark);
      const found = next(isProtocol ? specifier.slice(0, -protocolMark.length) : specifier, context);
      const adapt = isProtocol ? asProtocol : (each: Resolved) => asImport(each, context.parentURL);
      return 'then' in found ? found.then(adapt) : adapt(found);
    },
  };
}
