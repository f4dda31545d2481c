import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CORE, checkImports, findCircle, LAYERS } from './layers.ts';
import { adviseEntries, ENTRIES, loadedWith } from './programs.ts';
import { formatFindings, importsOf, readSources } from './source.ts';

const sources = readSources();
const root = new URL('../../', import.meta.url);

describe('the sources', () => {
  it('import only the layers below them', () => {
    expect(sources.length).toBeGreaterThan(1000);
    expect(formatFindings(sources.flatMap(checkImports))).toBe('');
  });

  it('have no circle of imports in the core', () => {
    expect(findCircle(sources.filter(({ path }) => path.startsWith('src/core/')))).toBeNull();
  });

  it.each([
    ['src', LAYERS],
    ['src/core', CORE],
  ])('have exactly the listed folders in %s', (folder, names) => {
    expect(readdirSync(new URL(folder, root)).filter((name) => !name.startsWith('.'))).toEqual(names.toSorted());
  });
});

it('the scripts, which the compiler does not check, import only sources that exist', () => {
  const paths = readdirSync(new URL('scripts', root)).filter((name) => name.endsWith('.js'));
  const scripts = paths.map((name) => ({
    path: `scripts/${name}`,
    text: readFileSync(new URL(`scripts/${name}`, root), 'utf8'),
  }));
  const targets = scripts
    .flatMap(importsOf)
    .map(({ target }) => target)
    .filter((target) => target.endsWith('.ts'));
  expect(targets.length).toBeGreaterThan(10);
  expect(targets.filter((target) => !existsSync(new URL(target, root)))).toEqual([]);
});

describe('the entries of programs/', () => {
  it('are the only files of programs/ that the pages import', () => {
    const pages = readSources('web');
    expect(pages.length).toBeGreaterThan(20);
    const advice = pages.flatMap((page) =>
      importsOf(page).flatMap(({ target }) => adviseEntries(page.path, target) ?? []),
    );
    expect(advice).toEqual([]);
  });

  it('load the plugins, but no host, compiler or list of all protocols', () => {
    const loaded = loadedWith(ENTRIES, sources);
    const heavy = /\/(native\/kernel\/|wasm\/instance\.|node\/launcher\.|build-tools\.|protocols\/registry\.)/;
    expect(loaded).toContain('src/programs/plugins/server.ts');
    expect(loaded.filter((path) => heavy.test(path))).toEqual([]);
  });
});

it.each([
  ['CONTRIBUTING.md', LAYERS],
  ['docs/internals/architecture.md', [...LAYERS, ...CORE]],
])('%s lists the folders in their order', (page, names) => {
  const rows = readFileSync(new URL(page, root), 'utf8').matchAll(/^\|`(\w+)\/`\|/gm);
  expect(Array.from(rows, ([, name]) => name)).toEqual(names);
});

describe('the rules', () => {
  it.each([
    ['core/scenario/a.ts', "import { raft } from '../../protocols/consensus/raft/index.ts';"],
    ['core/runner/a.ts', "import type { Segment } from '../../programs/index.ts';"],
    ['core/runner/a.ts', "import { isFile } from '../../io/files.ts';"],
    ['core/runner/a.ts', "import { readFileSync } from 'node:fs';"],
    ['core/base/a.ts', "import type { NodeId } from '../sim/message.ts';"],
    ['core/sim/deep/a.ts', "export { loadScenarios } from '../../scenario/index.ts';"],
    ['core/sim/a.ts', "declare module '../runner/run.ts' {}"],
    ['core/faults/a.ts', "const lazily = () => import('../runner/run.ts');"],
    ['core/faults/a.ts', "let plan: import('../runner/run.ts').Plan | undefined;"],
    ['core/sim/a.ts', "import 'yaml';"],
    ['core/attic/a.ts', ''],
    ['attic/a.ts', ''],
    ['report/a.ts', "import type { Job } from '../operations/jobs/job.ts';"],
    ['operations/a.ts', "import { hunt } from '../tools/hunt/node/index.ts';"],
    ['operations/jobs/a.ts', "import { Stop } from '../workers/stop.ts';"],
    ['tools/hunt/node/a.ts', "import { warn } from '../../../cli/output/terminal.ts';"],
    ['tools/hunt/a.ts', "import { hunt } from './node/index.ts';"],
    ['tools/hunt/a.ts', "import { compare } from '../compare/compare.ts';"],
    ['cli/a.ts', "import type { CheckedScenario } from '../api/testing/check.ts';"],
    ['programs/wasm/a.ts', "import { isFile } from '../../io/files.ts';"],
    ['programs/os/a.ts', "import { defineProtocol } from '../../core/protocol/define.ts';"],
    ['programs/servers/a.ts', "import type { Run } from '../../core/runner/run.ts';"],
    ['programs/servers/a.ts', "import { GapWatch } from '../checks/gaps.ts';"],
    ['programs/native/a.ts', "import { wasmPrograms } from '../wasm/index.ts';"],
    ['programs/attic/a.ts', "import { Node } from '../../core/sim/node.ts';"],
    ['programs/os/a.ts', "import { READY } from '../index.ts';"],
    ['programs/index.ts', "export { launcher } from './external/node/launcher.ts';"],
    ['operations/a.ts', "const host = await import('../programs/async/node/load.ts');"],
    ['operations/a.ts', "import { GapWatch } from '../programs/checks/gaps.ts';"],
    ['operations/jobs/a.ts', "import { bundle } from '../../programs/node.ts';"],
  ])('reject %s: %s', (path, text) => {
    expect(checkImports({ path: `src/${path}`, text })).toHaveLength(1);
  });

  it.each([
    ['core/sim/a.ts', "import { Network } from './network.ts';"],
    ['core/sim/a.ts', "// import { raft } from '../../protocols/consensus/raft/index.ts';"],
    ['core/sim/random/random.ts', "import alea from 'seedrandom/lib/alea.js';"],
    ['core/checkers/a.ts', "import type { World } from '../sim/world.ts';"],
    ['protocols/consensus/raft/a.ts', "import { Node } from '../../../core/sim/node.ts';"],
    ['operations/a.ts', "import { bundle } from '../programs/node.ts';"],
    ['operations/jobs/a.ts', "import { defaultRegistry } from '../../programs/index.ts';"],
    ['tools/labs/node/a.ts', "import { explore } from '../../explore/node/index.ts';"],
    ['cli/a.ts', "const { run } = await import('../core/runner/run.ts');"],
  ])('allow %s: %s', (path, text) => {
    expect(checkImports({ path: `src/${path}`, text })).toEqual([]);
  });

  it('report the line at which the import ends', () => {
    const text = "\nimport {\n  one,\n} from '../runner/run.ts';";
    expect(checkImports({ path: 'src/core/sim/a.ts', text })).toMatchObject([{ line: 4 }]);
  });

  it('find a circle that only a type closes, and none if two paths merely meet', () => {
    const a = { path: 'src/a.ts', text: "import './b.ts';\nimport './c.ts';" };
    const b = { path: 'src/b.ts', text: "import './c.ts';" };
    const c = (text: string) => ({ path: 'src/c.ts', text });
    expect(findCircle([a, b, c("import type { B } from './b.ts';")])).toEqual(['src/b.ts', 'src/c.ts', 'src/b.ts']);
    expect(findCircle([a, b, c('')])).toBeNull();
  });
});
