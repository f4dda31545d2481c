import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from './binary.ts';

describe('splitbrain new', () => {
  it('says how to run the file that it wrote', () => {
    const directory = temporaryDirectory();
    const { code, stdout, stderr } = splitbrain(['new', 'my-first', '--protocol', 'raft'], { directory });
    expect([code, stdout, stderr]).toEqual([0, '', 'Wrote my-first.yaml. Run it: npx splitbrain run my-first.yaml\n']);
  });

  it('links to the schema in the enclosing project, or else in this installation', () => {
    const directory = temporaryDirectory();
    const schemaOf = (file: string) =>
      /^# yaml-language-server: \$schema=(\S+)\n/.exec(readFileSync(join(directory, file), 'utf8'))?.[1];
    splitbrain(['new', 'alone', '--protocol', 'raft'], { directory });
    expect(schemaOf('alone.yaml')).toBe(pathToFileURL(join(root, 'schema', 'scenario.json')).href);

    mkdirSync(join(directory, 'node_modules', 'splitbrain', 'schema'), { recursive: true });
    copyFileSync(join(root, 'schema/scenario.json'), join(directory, 'node_modules/splitbrain/schema/scenario.json'));
    mkdirSync(join(directory, 'my tests', 'raft'), { recursive: true });
    splitbrain(['new', 'here', '--protocol', 'raft', '-o', 'my tests/raft/here.yaml'], { directory });
    expect(schemaOf('my tests/raft/here.yaml')).toBe('../../node_modules/splitbrain/schema/scenario.json');
  });

  it('never overwrites a file', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'mine.yaml'), 'precious');
    const { code, stderr } = splitbrain(['new', 'mine', '--protocol', 'raft'], { directory });
    expect(code).toBe(2);
    expect(stderr).toContain('mine.yaml already exists.');
    expect(readFileSync(join(directory, 'mine.yaml'), 'utf8')).toBe('precious');
  });

  it('writes to the given path or to standard output', () => {
    const directory = temporaryDirectory();
    const printed = splitbrain(['new', 'a', '--protocol', 'raft', '-o', '-'], { directory });
    expect([printed.code, printed.stderr]).toEqual([0, '']);
    expect(existsSync(join(directory, 'a.yaml'))).toBe(false);
    expect(splitbrain(['new', 'a', '--protocol', 'raft', '-o', 'b.yaml'], { directory }).code).toBe(0);
    expect(readFileSync(join(directory, 'b.yaml'), 'utf8')).toBe(printed.stdout);
    const nowhere = splitbrain(['new', 'a', '--protocol', 'raft', '-o', 'no/such/a.yaml'], { directory });
    expect([nowhere.code, nowhere.stderr]).toEqual([
      2,
      expect.stringContaining('the directory no/such does not exist'),
    ]);
  });

  it.each([
    [['new', 'My First', '--protocol', 'raft'], 'Invalid scenario name'],
    [['new', 'a', '--protocol', 'raf'], "Did you mean 'raft'?"],
    [['new', 'a', '--protocol', './none.js'], './none.js'],
    [['new'], "'name'"],
  ])('refuses %j', (args, told) => {
    const { code, stdout, stderr } = splitbrain(args, { directory: temporaryDirectory() });
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(told);
    expect(stderr).not.toContain('internal error');
  });
});
