import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { coldSplitbrain, passing, root, temporaryDirectory } from './binary.ts';

const WITHOUT = { NODE_DISABLE_COMPILE_CACHE: '1' };
/** V8 rejects the bytecode under different flags. */
const REFUSED = { NODE_OPTIONS: '--max-old-space-size=1000' };

function directoryWithProtocol(library: string, onStart: string): string {
  const directory = temporaryDirectory();
  const protocol = `import { defineProtocol, Node } from '${library}';
    class Own extends Node { onStart() { ${onStart} } }
    export default defineProtocol({ name: 'own', about: 'Starts.', nodes: 1, node: Own, receives: {}, timers: {} });`;
  writeFileSync(join(directory, 'own.js'), protocol);
  writeFileSync(
    join(directory, 'own.yaml'),
    'scenario: own\nprotocol: { use: ./own.js }\nrun: { seeds: 1 }\nexpect: { always: [] }\n',
  );
  return directory;
}

describe('the cached bytecode', () => {
  it.each([[[]], [['--max-semi-space-size=42', '--max-old-space-size=1024']]])(
    'is accepted by V8 for every module, with the flags %j',
    (flags) => {
      const program = `const { importBuilt, loaded } = require('./dist/precompiled.cjs');
      importBuilt('cli.js')
        .then((cli) => cli.main(['run', 'scenarios/two-phase-commit/commit.yaml', '--seed', '1', '--quiet']))
        .then(() => console.log('refused:', ...new Set([...loaded.values()].map(({ script }) => script.cachedDataRejected))));`;
      const printed = execFileSync(process.execPath, [...flags, '-e', program], {
        cwd: root,
        env: {},
        encoding: 'utf8',
      });
      expect(printed).toMatch(/refused: false\n$/);
    },
  );

  it('is ignored after a file in dist is edited', () => {
    const copy = temporaryDirectory();
    for (const name of ['bin', 'dist', 'package.json']) {
      cpSync(join(root, name), join(copy, name), { recursive: true, preserveTimestamps: true });
    }
    symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
    appendFileSync(join(copy, 'dist', 'cli.js'), "\nconsole.log('edited');\n");
    const printed = execFileSync(process.execPath, [join(copy, 'bin', 'splitbrain.js'), '--version'], { env: {} });
    expect(String(printed)).toContain('edited');
  });

  it('does not change reports', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'small.yaml'), passing);
    const [usual, ...others] = [{}, WITHOUT, REFUSED].map(
      (environment) => coldSplitbrain(['run', 'small.yaml'], { directory, environment }).stdout,
    );
    expect(usual).toContain('✔ PASS');
    expect(others).toEqual([usual, usual]);
  });

  it("does not change the stack trace of a protocol file's exception", () => {
    const directory = directoryWithProtocol('splitbrain', 'this.send(0, null);');
    const [usual, without] = [{}, WITHOUT].map(
      (environment) => coldSplitbrain(['run', 'own.yaml'], { directory, environment }).stdout,
    );
    expect(usual).toContain('LocalHost.send');
    const lines = (text = '') => text.match(/dist\/[\w/-]+\.js:\d+/g);
    expect(lines(usual)).not.toBeNull();
    expect(lines(without)).toEqual(lines(usual));
  });

  it('and the rest of dist/ contain no path of the machine that built them', () => {
    const files = readdirSync(join(root, 'dist'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name));
    expect(files.length).toBeGreaterThan(100);
    expect(files.filter((file) => readFileSync(file).includes(root))).toEqual([]);
  });

  it('runs a protocol file that imports its own copy of the library by path', () => {
    const directory = directoryWithProtocol(pathToFileURL(join(root, 'dist', 'index.js')).href, 'this.random();');
    expect(coldSplitbrain(['run', 'own.yaml'], { directory }).code).toBe(0);
  });
});
