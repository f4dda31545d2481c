import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exitCode } from '../../src/cli/exit-code.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { layOut, names, page, section, withRealOutput } from './excerpts.ts';
import { families, mainProtocols, protocolBlocks } from './protocol-blocks.ts';

/** Every page, by its path below docs/. */
const pages = (readdirSync(join(root, 'docs'), { recursive: true }) as string[])
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => file.endsWith('.md'))
  .sort();

describe.each([...pages, '../README.md', '../CONTRIBUTING.md', '../SECURITY.md', '../CHANGELOG.md'])(
  'docs/%s',
  (path) => {
    const text = page(path);

    it('has no local paths or unfinished notes', () => {
      expect(text).not.toMatch(/\/work\/|\/tmp\/|TODO|FIXME/);
    });
  },
);

/** A page that needs an installed package or other programs has a separate test file, which runs its commands. */
function hasOwnTest(path: string): boolean {
  // The test of that name belongs to the guide to Raft libraries.
  if (path === 'protocols/raft.md') return false;
  // The node API page continues the project of the first protocol guide.
  const tested = path === 'reference/node-api.md' ? 'protocols/your-own-protocol.md' : path;
  return readdirSync(join(root, 'test', 'docs')).some((file) => file.startsWith(`${basename(tested, '.md')}.`));
}

// To refresh the output on the pages: `npx vitest run test/docs -u`.
it.each(pages.filter((path) => page(path).includes('```console') && !hasOwnTest(path)))(
  'docs/%s shows what its commands print',
  async (path) => {
    const directory = temporaryDirectory();
    layOut(page(path), directory);
    await expect(withRealOutput(page(path), directory)).toMatchFileSnapshot(join(root, 'docs', path));
  },
  300_000,
);

// test/core/scenario/generated.quick.test.ts checks the commands, options and reporters.
it('docs/reference/cli.md lists every exit code', () => {
  expect(names(section(page('reference/cli.md'), 'Exit codes')).map(Number)).toEqual(Object.values(exitCode));
});

it('the schema lists the fields of reports, and docs/reference/formats.md those of histories', () => {
  const directory = temporaryDirectory();
  layOut('', directory);
  const flags = ['--seed', '1', '--strict', '--reporter', 'json', '--history', 'history.ndjson'];
  const { stdout } = splitbrain(['run', 'scenarios/raft/leader-crash.yaml', ...flags], { directory });
  const [scenario] = JSON.parse(stdout).scenarios;
  const [operation] = readFileSync(join(directory, 'history.ndjson'), 'utf8').split('\n');
  const fields = (heading: string) =>
    names(section(page('reference/formats.md'), heading))
      .flatMap((cell) => cell.split(', '))
      .sort();
  const { $defs } = JSON.parse(readFileSync(join(root, 'schema', 'report.json'), 'utf8'));
  const unlisted = (name: string, value: object) =>
    Object.keys(value).filter((key) => !(key in $defs[name].properties));
  expect([unlisted('scenario', scenario), unlisted('run', scenario.runs[0])]).toEqual([[], []]);
  expect(fields('Histories')).toEqual(Object.keys(JSON.parse(operation!)).sort());
});

describe('docs/protocols', () => {
  it('has a page for every main protocol, and for every family of further protocols', () => {
    const guides = ['choosing', 'your-own-protocol', 'your-own-replicated-protocol'];
    const main = mainProtocols.map(({ name }) => name);
    expect(readdirSync(join(root, 'docs', 'protocols')).sort()).toEqual(
      [...guides, ...main, ...Object.keys(families)].map((name) => `${name}.md`).sort(),
    );
    expect([...main, ...Object.values(families).flat()].sort()).toEqual(protocols.map(({ name }) => name).sort());
  });

  it.each(Object.entries(families))('%s.md names its protocols, and runs only bundled scenarios', (family, members) => {
    const text = page(`protocols/${family}.md`);
    expect(members.filter((name) => !text.includes(`${name}\``))).toEqual([]);
    const files = [...text.matchAll(/splitbrain run (\S+)/g)].map(([, file]) => file!);
    expect(files).not.toEqual([]);
    expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);
  });
});

const GENERATED_BLOCK = /^<!-- ([\w-]+) -->\n.*?^<!-- \/\1 -->$/gms;
const protocolPages = mainProtocols.map((protocol) => [protocol.name, protocol] as const);

// test/core/scenario/generated.quick.test.ts checks the contents of the generated blocks.
describe.each(protocolPages)('docs/protocols/%s.md', (name, protocol) => {
  const text = page(`protocols/${name}.md`);

  it('has the standard sections', () => {
    const headings = [...text.matchAll(/^## (.*)$/gm)].map(([, heading]) => heading);
    const standard = ['Guarantees', 'Options', 'Properties', 'Planted bugs', 'Scenarios', 'Names'];
    expect(headings).toEqual(expect.arrayContaining(standard));
  });

  it('runs a scenario that it shows or that is bundled', () => {
    const [, file] = /splitbrain run (\S+)/.exec(text)!;
    expect(text.includes(`# ${file}\n`) || existsSync(join(root, file!))).toBe(true);
  });

  it('has every generated block', () => {
    const closed = [...text.matchAll(GENERATED_BLOCK)].map(([, block]) => block);
    expect(closed).toEqual(Object.keys(protocolBlocks(protocol)));
  });
});

describe('docs/internals/architecture.md', () => {
  const text = page('internals/architecture.md');

  it('lists every observation', () => {
    const source = readFileSync(join(root, 'src', 'core', 'sim', 'listening', 'observation.ts'), 'utf8');
    const vocabulary = /export interface Observations \{\n(.*?)^\}/ms.exec(source)![1]!;
    const kinds = [...vocabulary.matchAll(/^ {2}'?([\w-]+)'?: /gm)].map((match) => match[1]!);
    expect([...names(section(text, 'What a run reports'))].sort()).toEqual(kinds.sort());
  });
});
