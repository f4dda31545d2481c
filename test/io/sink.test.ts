import { chmodSync, lstatSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { writeFileAtomically } from '../../src/io/sink.ts';

const directory = mkdtempSync(join(tmpdir(), 'splitbrain-sink-'));
afterAll(() => rmSync(directory, { recursive: true }));

describe.skipIf(process.platform === 'win32')('a replaced file', () => {
  it.each(['600', '666', '755'])('keeps the mode %s, and the link to it', async (mode) => {
    const [file, link] = [join(directory, mode), join(directory, `link-${mode}`)];
    writeFileSync(file, 'old');
    chmodSync(file, mode);
    symlinkSync(file, link);
    await writeFileAtomically(link, ['new']);
    expect(readFileSync(file, 'utf8')).toBe('new');
    expect((statSync(file).mode & 0o777).toString(8)).toBe(mode);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
  });
});
