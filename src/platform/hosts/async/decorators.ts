// The bundler compiles decorators, but cannot emit the type metadata by which NestJS and some ORMs find dependencies.
import { existsSync, readFileSync } from 'node:fs';
import module from 'node:module';
import { dirname, join } from 'node:path';
import { ancestorsOf } from './project.js';

const ADVICE =
  "TypeScript's emitDecoratorMetadata is not simulated. Compile the project with tsc, and name the compiled file in 'main'";

/**
 * Code that ends the run if `Reflect.metadata` exists. TypeScript's output stores metadata only through that function,
 * so the missing metadata makes no difference otherwise.
 */
export const METADATA_GUARD = `if (Reflect.metadata) __system.giveUp(${JSON.stringify(ADVICE)});`;

/** Whether tsc would emit metadata for a TypeScript file. */
export function needsDecoratorMetadata(source: string, path: string): boolean {
  if (!/^\s*@\w/m.test(source)) return false;
  const settings = ancestorsOf(dirname(path))
    .map((directory) => join(directory, 'tsconfig.json'))
    .find((file) => existsSync(file));
  return settings !== undefined && emitsMetadata(settings) === true;
}

/**
 * Reads `emitDecoratorMetadata` from a tsconfig file or the files that it extends. Returns undefined if none sets it.
 */
function emitsMetadata(file: string): boolean | undefined {
  // The file may contain comments, so it is searched with regular expressions instead of being parsed as JSON.
  const text = readFileSync(file, 'utf8').replace(/^\s*(\/\/.*|\/\*[\s\S]*?\*\/)/gm, '');
  const [, value] = /"emitDecoratorMetadata"\s*:\s*(\w+)/.exec(text) ?? [];
  if (value !== undefined) return value === 'true';
  const [, bases = '[]'] = /"extends"\s*:\s*(".*?"|\[[\s\S]*?\])/.exec(text) ?? [];
  const names = [...bases.matchAll(/"(.*?)"/g)].map(([, name]) => name!);
  return names
    .flatMap((name) => baseNamed(name, file))
    .map(emitsMetadata)
    .findLast((each) => each !== undefined);
}

function baseNamed(name: string, file: string): readonly string[] {
  return [`${name.replace(/\.json$/, '')}.json`, `${name}/tsconfig.json`].flatMap((each) => {
    try {
      return module.createRequire(file).resolve(each);
    } catch {
      return [];
    }
  });
}
