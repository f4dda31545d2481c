import { readFileSync } from 'node:fs';
import { parse } from 'es-module-lexer';

/** Matches an import or export statement that may need the built-in protocols. */
const NEEDS_PROTOCOLS = /[*\\]|\b(protocols|defaultRegistry)\b/;

/**
 * Chooses the entry point that a module gets when it imports `splitbrain`. `core.js` lacks the built-in protocols, which
 * most protocol files do not use, and which each worker would otherwise have to load.
 */
export function libraryEntryFor(importerUrl: string): 'core.js' | 'index.js' {
  try {
    const code = readFileSync(new URL(importerUrl), 'utf8');
    // An import with a computed specifier may also load the library.
    const imports = parse(code)[0].filter(({ type, specifier }) =>
      type === 'dynamic' ? (specifier ?? 'splitbrain') === 'splitbrain' : specifier === 'splitbrain',
    );
    const needsProtocols = imports.some(
      ({ type, importStart, start }) => type === 'dynamic' || NEEDS_PROTOCOLS.test(code.slice(importStart, start)),
    );
    return imports.length === 0 || needsProtocols ? 'index.js' : 'core.js';
  } catch {
    // The importer is not a file, or has syntax that another loader compiles.
    return 'index.js';
  }
}
