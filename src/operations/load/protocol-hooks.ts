import { readFileSync } from 'node:fs';
import module, { type ResolveFnOutput as Resolved, type ResolveHookSync } from 'node:module';
import { entryModule } from '../../io/package-root.ts';
import { libraryEntryFor } from './library-entry.ts';

/**
 * The prefix of the URL query that makes Node reload a module. The resolve hook adds the same query to the module's
 * imports.
 */
export const REVISION_MARK = '?splitbrain-revision=';

/** A suffix that is appended to the URL of a protocol file, so that the resolve hook recognises the file. */
const PROTOCOL_MARK = '?splitbrain-protocol';

/** The URLs of the protocol files and of the TypeScript modules that they import. */
const protocolUrls = new Set<string>();

let isRegistered = false;

/**
 * Imports a file as an ES module, regardless of the nearest package.json. `splitbrain` resolves to this installation
 * wherever the file is, because a second copy of the classes would fail `instanceof` checks.
 */
export function importWithHooks(url: string): Promise<{ readonly default?: unknown }> {
  if (!isRegistered) module.registerHooks({ resolve });
  isRegistered = true;
  return import(url + PROTOCOL_MARK);
}

const resolve: ResolveHookSync = (specifier, context, next) => {
  const { parentURL = '' } = context;
  if (specifier === 'splitbrain') {
    const entry = context.conditions.includes('require') ? 'index.js' : libraryEntryFor(parentURL);
    return { url: entryModule(entry).href, format: 'module', shortCircuit: true };
  }
  if (specifier.endsWith(PROTOCOL_MARK)) return asProtocol(next(specifier.slice(0, -PROTOCOL_MARK.length), context));
  return asImport(next(specifier, context), parentURL);
};

function asProtocol(found: Resolved): Resolved {
  protocolUrls.add(found.url);
  if (/\.js(\?|$)/.test(found.url)) return { ...found, format: 'module' };
  return /\.ts(\?|$)/.test(found.url) ? { ...found, format: 'module-typescript' } : found;
}

function asImport(found: Resolved, parent: string): Resolved {
  if (!found.url.startsWith('file:') || found.url.includes('/node_modules/')) return found;
  // If splitbrain runs under tsx, that loader appends a query to the URL of a file that it takes for CommonJS.
  const url = found.url.replace(/(%3F|\?)tsx-commonjs.*/, '');
  if (!protocolUrls.has(parent) || !isTypeScriptModule(url)) return withRevision(found, parent);
  return asProtocol(withRevision({ ...found, url }, parent));
}

/**
 * In a CommonJS package, tsx compiles `import` to `require`, which bypasses these hooks. A TypeScript file is therefore
 * left as CommonJS only if it uses CommonJS.
 */
function isTypeScriptModule(url: string): boolean {
  if (!/\.ts(\?|$)/.test(url)) return false;
  const text = readFileSync(new URL(url), 'utf8');
  return /^\s*(import|export)\b/m.test(text) && !/\b(require\(|module\.exports|__dirname|__filename)/.test(text);
}

/** Adds the importer's revision to the URL of a local file. */
function withRevision(found: Resolved, parent: string): Resolved {
  const at = parent.indexOf(REVISION_MARK);
  return at >= 0 && !found.url.includes('?') ? { ...found, url: found.url + parent.slice(at) } : found;
}
