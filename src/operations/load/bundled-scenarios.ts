import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { asTyped, findFiles } from '../../io/files.ts';
import { packageRoot } from '../../io/package-root.ts';
import { readText } from '../../io/text-file.ts';
import { findPreset } from '../../protocols/presets/index.ts';

/** A scenario that ships with splitbrain. */
export interface BundledScenario {
  readonly name: string;
  readonly about: string;
  readonly protocol: string;
  /**
   * A path that can be passed to `run`. The path is relative to the working directory if the relative form is shorter.
   */
  readonly file: string;
}

/** Returns the bundled scenarios, sorted by path. */
export function bundledScenarios(): readonly BundledScenario[] {
  const directory = join(packageRoot(), 'scenarios');
  if (!existsSync(directory)) return [];
  return findFiles([directory]).files.map((file) => {
    const content: unknown = parseDocument(readText(file)).toJS();
    const protocol = field(content, 'protocol');
    return {
      name: text(field(content, 'scenario')),
      about: text(field(content, 'about')),
      protocol: text(
        typeof protocol === 'object'
          ? (field(protocol, 'use') ?? findPreset(text(field(protocol, 'preset')))?.protocol)
          : protocol,
      ),
      file: asTyped(file),
    };
  });
}

function field(content: unknown, name: string): unknown {
  return typeof content === 'object' && content !== null ? (content as Record<string, unknown>)[name] : undefined;
}

function text(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
