// The bundler compiles decorators, but cannot emit the type metadata by which NestJS and some ORMs find dependencies.
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { loadTsconfigReader } from '../../../io/build-tools.ts';

const ADVICE =
  "TypeScript's emitDecoratorMetadata is not simulated. Compile the project with tsc, and name the compiled file in 'main'";

/**
 * Code that ends the run if `Reflect.metadata` exists. TypeScript's output stores metadata only through that function,
 * so the missing metadata makes no difference otherwise.
 */
export const METADATA_GUARD = `if (Reflect.metadata) __system.giveUp(${JSON.stringify(ADVICE)});`;

/** Whether tsc would emit metadata for a TypeScript file. */
export function needsDecoratorMetadata(source: string, path: string): boolean {
  return /^\s*@\w/m.test(source) && compilerOptionsOf(path)?.emitDecoratorMetadata === true;
}

/** Returns the tsconfig.json that applies to a file, with the settings that it inherits. */
export function tsconfigTextOf(path: string): string {
  const compilerOptions = compilerOptionsOf(path);
  if (compilerOptions !== null) return JSON.stringify({ compilerOptions });
  return readFileSync(loadTsconfigReader().findTsconfig(dirname(path))!, 'utf8');
}

function compilerOptionsOf(path: string): Readonly<Record<string, unknown>> | null {
  const { getTsconfig } = loadTsconfigReader();
  try {
    return getTsconfig(dirname(path))?.config.compilerOptions ?? {};
  } catch {
    // The file extends one that is missing. The bundler ignores such a base too.
    return null;
  }
}
