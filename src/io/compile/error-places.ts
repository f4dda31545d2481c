import module from 'node:module';
import { resolve } from 'node:path';
import type * as Esbuild from 'esbuild';

const INLINE_MAP = /\/\/# sourceMappingURL=data:application\/json;base64,(\S+)\s*$/;

export function inlineMapOf(code: string): module.SourceMap | null {
  const [, encoded] = INLINE_MAP.exec(code) ?? [];
  return encoded === undefined ? null : new module.SourceMap(JSON.parse(Buffer.from(encoded, 'base64').toString()));
}

/**
 * The bundler places an error in the text that it was given. For a TypeScript file that was compiled first, this
 * restores the line that the user wrote.
 *
 * @param rewritten the text that the bundler got for each path
 */
export function restorePlaces(
  errors: readonly Esbuild.Message[],
  rewritten: ReadonlyMap<string, string>,
  directory: string,
): void {
  for (const { location } of errors) {
    if (!location?.file.endsWith('ts') || location.file.includes('node_modules/')) continue;
    const map = inlineMapOf(rewritten.get(resolve(directory, location.file)) ?? '');
    if (map === null) continue;
    const found = map.findEntry(location.line - 1, location.column);
    if ('originalLine' in found)
      Object.assign(location, { line: found.originalLine + 1, column: found.originalColumn });
  }
}
