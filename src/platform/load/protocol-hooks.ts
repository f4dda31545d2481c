import { entryModule } from '../files/package-root.js';
import { type Next, registerHooks } from './module-hooks.js';
import { stripsTypes } from './typescript.js';

/**
 * The prefix of the URL query that makes Node reload a module. The resolve hook adds the same query to the module's
 * imports.
 */
export const REVISION_MARK = '?splitbrain-revision=';

/** A suffix that is appended to the URL of a protocol file, so that the resolve hook recognises the file. */
const PROTOCOL_MARK = '?splitbrain-protocol';

let isRegistered = false;

/**
 * Imports a file as an ES module, regardless of the nearest package.json. `splitbrain` resolves to this installation
 * wherever the file is, because a second copy of the classes would fail `instanceof` checks.
 */
export function importWithHooks(url: string): Promise<{ readonly default?: unknown }> {
  if (!isRegistered) {
    isRegistered = true;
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

function createHooks({ library, protocolMark, revisionMark, typeScriptFormat }: Settings): object {
  const asModule = (found: Resolved): Resolved => {
    if (/\.js(\?|$)/.test(found.url)) return { ...found, format: 'module' };
    return /\.ts(\?|$)/.test(found.url) ? { ...found, format: typeScriptFormat } : found;
  };
  /** Adds the importer's revision to the URL of a local file. */
  const withRevision = (found: Resolved, parent = ''): Resolved => {
    const at = parent.indexOf(revisionMark);
    const isLocal = found.url.startsWith('file:') && !found.url.includes('/node_modules/') && !found.url.includes('?');
    return at >= 0 && isLocal ? { ...found, url: found.url + parent.slice(at) } : found;
  };
  return {
    resolve(specifier: string, context: { readonly parentURL?: string }, next: Next<Resolved>) {
      if (specifier === 'splitbrain') return { url: library, format: 'module', shortCircuit: true };
      const isProtocol = specifier.endsWith(protocolMark);
      const found = next(isProtocol ? specifier.slice(0, -protocolMark.length) : specifier, context);
      const adapt = isProtocol ? asModule : (each: Resolved) => withRevision(each, context.parentURL);
      return 'then' in found ? found.then(adapt) : adapt(found);
    },
  };
}
