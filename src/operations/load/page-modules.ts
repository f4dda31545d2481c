import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { init, parse } from 'es-module-lexer';
import { UsageError } from '../../core/options/usage-error.ts';
import { loadEsbuild } from '../../io/build-tools.ts';
import { importedFile, isTypeScript } from '../../io/imports.ts';
import type { CarriedModules } from '../../report/page/opening.ts';

/** @throws UsageError if a file imports a package or a Node module, which a page cannot provide */
export async function carriedModules(file: string): Promise<CarriedModules> {
  await init;
  const carrier = new Carrier();
  carrier.carry(resolve(file));
  return carrier.modules;
}

class Carrier {
  readonly modules: (readonly (string | number)[])[] = [];
  /** The number of each module, keyed by file. The number is null while the module's imports are being read. */
  private readonly numbers = new Map<string, number | null>();

  carry(file: string): number {
    const known = this.numbers.get(file);
    if (known === null) {
      throw new UsageError(
        `Cannot embed ${file} in a page, because it is part of an import cycle.`,
        'Move the shared code into a separate file.',
      );
    }
    if (known !== undefined) return known;
    this.numbers.set(file, null);
    const parts = this.partsOf(file);
    const number = this.modules.push(parts) - 1;
    this.numbers.set(file, number);
    return number;
  }

  private partsOf(file: string): readonly (string | number)[] {
    const code = scriptOf(file);
    const parts: (string | number)[] = [];
    let done = 0;
    for (const { type, specifier, start, end } of parse(code, file)[0]) {
      // Skips `import.meta` and computed specifiers.
      if (specifier == null) continue;
      // The range of a dynamic import includes its quotes.
      const quote = type === 'dynamic' ? 1 : 0;
      parts.push(code.slice(done, start + quote), this.imported(specifier, file));
      done = end - quote;
    }
    return [...parts, code.slice(done)];
  }

  private imported(name: string, from: string): number {
    if (name === 'splitbrain') return -1;
    if (/^\.\.?\//.test(name)) return this.carry(importedFile(name, from));
    throw new UsageError(
      `Cannot embed ${from} in a page: it imports '${name}', but only splitbrain and relative imports are available in a browser.`,
      'Bundle the protocol into one file, and use that file in the scenario.',
    );
  }
}

function scriptOf(file: string): string {
  const text = readFileSync(file, 'utf8');
  if (!isTypeScript(file)) return text;
  return loadEsbuild().transformSync(text, { loader: file.endsWith('x') ? 'tsx' : 'ts' }).code;
}
