import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { defaultRegistry, defaultReport, loadScenarios, plainPainter, runSeed, Sweep } from '../../../src/api/index.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'simulator-alone-'));
const SEED = 1;

/** Fails on every file of src/programs that is imported, even if none of its exports is used. */
const withoutPrograms: Plugin = {
  name: 'without-programs',
  setup(bundler) {
    bundler.onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
      const isProgram = join(resolveDir, path).startsWith(join(root, 'src', 'programs') + sep);
      return isProgram ? { errors: [{ text: 'this bundle lacks src/programs' }] } : undefined;
    });
  },
};

async function bundled<Exports>(entry: string): Promise<Exports> {
  const outfile = join(directory, `${entry.replace(/\W/g, '-')}.cjs`);
  const entryPoints = [join(root, entry)];
  await build({ entryPoints, outfile, bundle: true, platform: 'node', plugins: [withoutPrograms], logLevel: 'silent' });
  return createRequire(import.meta.url)(outfile);
}

let alone: typeof import('./simulator-alone.ts');
beforeAll(async () => {
  alone = await bundled('test/core/plugin/simulator-alone.ts');
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

it.each([
  'raft/leader-crash',
  'paxos/duelling-proposers',
  'two-phase-commit/coordinator-crash-in-doubt',
  'primary-backup/primary-crash',
  'heartbeat/crash-for-ever',
])('runs %s without src/programs, with the same trace hash and report as the library', (name) => {
  const file = `scenarios/${name}.yaml`;
  const text = readFileSync(join(root, file), 'utf8');
  const scenario = loadScenarios({ file, text, registry: defaultRegistry() }).scenarios[0]!;
  const { result } = runSeed(scenario, SEED);
  const sweep = new Sweep(scenario, { seedsArePartial: true });
  sweep.add(result);
  const report = defaultReport([sweep.finish()], { painter: plainPainter, columns: 100 });

  expect(report).toContain(scenario.name);
  expect(alone.hashAndReport(file, text, SEED)).toEqual({ hash: result.hash, report });
});

it('cannot bundle code that needs a host for programs', async () => {
  await expect(bundled('src/operations/default-registry.ts')).rejects.toThrow('this bundle lacks src/programs');
});
