import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from './shell.ts';

const source = join(root, 'src');
const declaration = (name: string) =>
  new RegExp(`^export (?:abstract |async )?(?:interface|type|class|function|const) ${name}\\b`, 'm');

interface Export {
  readonly name: string;
  /** The file that declares or re-exports it. */
  readonly file: string;
}

/** Returns a module's re-exports: `export { a, type b } from './c.ts'` and `export * from './c.ts'`. */
function handedOn(file: string): readonly Export[] {
  const text = readFileSync(file, 'utf8');
  const target = (specifier: string) => join(dirname(file), specifier);
  const named = [...text.matchAll(/^export (?:type )?\{([^}]*)\} from '([^']+)'/gm)].flatMap(([, names, specifier]) =>
    names!
      .split(',')
      .map((name) => name.trim().replace(/^type /, ''))
      .filter((name) => name !== '')
      .map((name) => ({ name, file: target(specifier!) })),
  );
  const whole = [...text.matchAll(/^export (?:type )?\* from '([^']+)'/gm)].flatMap(([, specifier]) =>
    handedOn(target(specifier!)),
  );
  return [...named, ...whole, ...declaredIn(file)];
}

function declaredIn(file: string): readonly Export[] {
  const names = readFileSync(file, 'utf8').matchAll(
    /^export (?:abstract |async )?(?:interface|type|class|function|const) (\w+)/gm,
  );
  return [...names].map(([, name]) => ({ name: name!, file }));
}

/** The kind of an export and the first sentence of its doc comment, which is empty if it has none. */
function describeExport({ name, file }: Export): { readonly kind: string; readonly summary: string } {
  const text = readFileSync(file, 'utf8');
  const match = declaration(name).exec(text);
  if (match === null) {
    const next = handedOn(file).find((other) => other.name === name);
    if (next === undefined) throw new Error(`${file} neither declares nor re-exports ${name}`);
    return describeExport(next);
  }
  // A function that only gains the refusal of unknown options keeps the doc comment of the original.
  const [, module] = /^ = withOptions\('\w+', (\w+)\./.exec(text.slice(match.index + match[0].length)) ?? [];
  if (module !== undefined) {
    const [, specifier] = new RegExp(`^import \\* as ${module} from '(.+)\\.ts'`, 'm').exec(text)!;
    return describeExport({ name, file: join(dirname(file), `${specifier}.ts`) });
  }
  const before = text.slice(0, match.index).trimEnd();
  const comment = before.endsWith('*/') ? before.slice(before.lastIndexOf('/**') + 3, -2) : '';
  const prose = comment
    .replace(/^\s*\* ?/gm, '')
    .replace(/\s+/g, ' ')
    .trim();
  const kind = match[0].split(' ').at(-2)!.replace('interface', 'type').replace('const', 'value');
  return { kind, summary: /^.*?(?<!\bal|\be\.g)\.(?= [A-Z`@]|$)/.exec(prose)?.[0] ?? prose };
}

const entryPoints = {
  splitbrain: 'api/index.ts',
  'splitbrain/node': 'api/node/index.ts',
  'splitbrain/check': 'api/testing/check.ts',
  'splitbrain/node-test': 'api/testing/node-test.ts',
  'splitbrain/postgres': 'api/testing/postgres.ts',
  'splitbrain/vitest': 'api/testing/vitest.ts',
  'splitbrain/vitest-plugin': 'api/testing/vitest-plugin.ts',
};

function exportsOf(entry: string): readonly Export[] {
  const all = [...handedOn(join(source, entry)), ...declaredIn(join(source, entry))];
  return [...new Map(all.map((each) => [each.name, each])).values()].sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

const FIRST_RUN = "import { run } from 'splitbrain/node'; console.log((await run('raft/intro')).verdict)";

function referencePage(): string {
  const sections = Object.entries(entryPoints).map(([name, entry]) => {
    const all = exportsOf(entry).map((each) => ({ name: `\`${each.name}\``, ...describeExport(each) }));
    const rows = all
      .filter(({ kind }) => kind !== 'type')
      .map((each) => `|${each.name}|${each.summary.replaceAll('|', '\\|')}|`);
    return [`## ${name}`, '', '|Name|Summary|', '|---|---|', ...rows].join('\n');
  });
  const intro = [
    'This command runs a bundled scenario through the library, and prints `pass`:',
    `    node --input-type=module -e "${FIRST_RUN}"`,
    'The type declarations have the full signatures, and [The library](../ci/library.md) has more examples.',
  ].join('\n\n');
  return `${['# Library reference', intro, ...sections].join('\n\n')}\n`;
}

/** Returns the declaration of an export without comments, or the private and internal members that the build omits. */
function declarationOf({ name, file }: Export): string {
  const text = readFileSync(file, 'utf8');
  const from = declaration(name).exec(text);
  if (from === null) return '';
  const rest = text.slice(from.index);
  const end = /^(?:\}|[^ \n].*;)$/m.exec(rest)!;
  return rest
    .slice(0, end.index + end[0].length)
    .replace(/\/\*\* @internal .*\*\/\n.*;$/gm, '')
    .replace(/\/\*.*?\*\//gs, '')
    .replace(/^ {2}private .*$/gm, '');
}

/** Returns the imported or exported types that a declaration refers to. */
function typesIn(exported: Export): readonly string[] {
  const text = readFileSync(exported.file, 'utf8');
  const imported = [...text.matchAll(/^import type \{([^}]*)\} from '\./gm)].flatMap(([, names]) => names!.split(','));
  const known = [...imported.map((name) => name.trim()), ...declaredIn(exported.file).map(({ name }) => name)];
  const words = declarationOf(exported).match(/\b[A-Z]\w+\b/g) ?? [];
  return [...new Set(words)].filter((word) => known.includes(word));
}

describe('the public interface', () => {
  const exports = [...handedOn(join(source, 'api', 'index.ts')), ...declaredIn(join(source, 'api', 'index.ts'))];

  it('is found', () => {
    expect(exports.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['Node', 'defineProtocol', 'runSeed', 'uniform']),
    );
  });

  it('exports every type that a protocol author may need to name', () => {
    const ofAuthors = [
      ...['checkers', 'metrics/metric', 'models', 'options', 'protocol', 'sim', 'workloads'].map(
        (part) => `core/${part}`,
      ),
      'protocols',
    ];
    const names = new Set(exports.map(({ name }) => name));
    const spokenOf = exports
      .filter(({ file }) => ofAuthors.some((part) => file.startsWith(join(source, part))))
      .flatMap((each) => typesIn(each).map((type) => `${type}, of ${each.name}`));
    expect(spokenOf.length).toBeGreaterThan(100);
    expect(spokenOf.filter((type) => !names.has(type.split(',')[0]!))).toEqual([]);
  });

  it('has a doc comment on every export', () => {
    const all = Object.values(entryPoints).flatMap(exportsOf);
    expect(all.filter((each) => describeExport(each).summary === '').map(({ name }) => name)).toEqual([]);
  });

  it('runs the command with which the reference begins', () => {
    const output = execFileSync(process.execPath, ['--input-type=module', '-e', FIRST_RUN], { cwd: root });
    expect(String(output)).toBe('pass\n');
  });

  it('is listed in the reference', async () => {
    await expect(referencePage()).toMatchFileSnapshot(join(root, 'docs', 'reference', 'library.md'));
  });
});
