import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { reporters } from '../../../src/report/reporters/registry.ts';
import { coldSplitbrain, directoryWith } from '../../cli/binary.ts';

/**
 * A planted secret starts with `FAKE`, so that a part of one is found too. The exception is `postgres`, which splitbrain
 * also writes. Programs put `word` before it.
 */
const PLANTED = new RegExp(String.raw`FAKE|${[...Buffer.from('FAKE')]}|\bword(?:\W|&\w+;){1,9}postgres`);

/** A text, and what its base64 parts decode and unpack to. */
function readingsOf(text: string): readonly string[] {
  const decoded = (text.match(/[A-Za-z0-9+/]{60,}/g) ?? []).map((part) => Buffer.from(part, 'base64'));
  const unpacked = decoded.map((bytes) => (bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes));
  return [text.replace(/[A-Za-z0-9+/]{200,}/g, ''), ...unpacked.map(String)];
}

/** @param commands those that must have run when `leaks` is called */
export function projectWith(files: Readonly<Record<string, string>>, commands: readonly string[] = []) {
  const directory = directoryWith({ ...files, 'out/.keep': '' });
  const printed: string[] = [];
  const started = new Set<string>();
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  const run = (args: readonly string[], environment: Record<string, string> = {}) => {
    const { code, stdout, stderr } = coldSplitbrain(args, { directory, environment });
    started.add(args[0]!).add(args.slice(0, 2).join(' '));
    printed.push(stdout, stderr);
    return { code, stdout, text: stdout + stderr };
  };
  const leaks = (planted = PLANTED) => {
    expect(commands.filter((command) => !started.has(command))).toEqual([]);
    const written = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter(
      (file) => !(file in files) && statSync(join(directory, file)).isFile(),
    );
    const outputs = [...written.map((file) => [file, read(file)] as const), ['terminal', printed.join('')] as const];
    return outputs.flatMap(([name, text]) =>
      readingsOf(text).flatMap((reading) => {
        const at = reading.search(planted);
        return at < 0 ? [] : [`${name}: ${reading.slice(Math.max(0, at - 60), at + 40)}`];
      }),
    );
  };
  return { directory, read, run, leaks };
}

export const everyReporter = (prefix: string) =>
  reporters.flatMap(({ name, extension }) => ['--reporter', `${name}=out/${prefix}-${name}.${extension}`]);
