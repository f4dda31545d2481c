/** Changes to a project whose entry point is src/main.ts. Each of them changes the bundle, or makes it fail. */

/** The text of each file, the target of a symbolic link, or null for a path that is removed. */
export type Tree = Readonly<Record<string, string | { readonly link: string } | null>>;

export interface Edit {
  readonly main: string;
  readonly before: Tree;
  readonly after: Tree;
  readonly replace?: Readonly<Record<string, string>>;
  /** Whether the inputs before the edit are in doubt, so that the bundle need not be cached. */
  readonly isInDoubt?: true;
}

export const OLD = "console.log('old code');";
export const NEW = "console.log('new code');";

const json = JSON.stringify;
const settings = (compilerOptions: object) => json({ compilerOptions });
const alias = (...targets: string[]) => settings({ paths: { store: targets } });
const edit = (main: string, before: Tree, after: Tree): Edit => ({ main, before, after });
const importing = (name: string, before: Tree, after: Tree) => edit(`import '${name}';`, before, after);
const optional = (name: string) => `try { require('${name}'); } catch {}`;
const both = (directory: string) => ({ [`${directory}/old.js`]: OLD, [`${directory}/new.js`]: NEW });

const STORE = 'node_modules/store';
const FIELD = 'class A { field?: number } console.log(A);';
const WITHOUT_FIELDS = settings({ useDefineForClassFields: false });

const sources = {
  'a save': importing('./a', { 'src/a.ts': OLD }, { 'src/a.ts': NEW }),
  'a deleted file': importing('./a', { 'src/a.ts': OLD }, { 'src/a.ts': null }),
  'a save of JSON': edit(
    "import a from '../a.json' with { type: 'json' }; console.log(a);",
    { 'a.json': '1' },
    { 'a.json': '2' },
  ),
  'TypeScript beside JavaScript': importing('./a.b', { 'src/a.b.js': OLD }, { 'src/a.b.ts': NEW }),
  'the source of a compiled file': importing('./a.js', { 'src/a.js': OLD }, { 'src/a.ts': NEW }),
  'a file beside a directory': importing('./a', { 'src/a/index.ts': OLD }, { 'src/a.ts': NEW }),
  'a second index': importing('./a', { 'src/a/index.js': OLD }, { 'src/a/index.ts': NEW }),
  'an optional file in a new directory': edit(optional('../local/deep/a'), {}, { 'local/deep/a.js': NEW }),
  'a new file for a computed path': edit(
    "require('./all/' + process.env.A);",
    { 'src/all/a.js': OLD, 'src/all/deep/a.js': OLD },
    { 'src/all/deep/b.js': NEW },
  ),
  'a new file for a computed name': edit(
    "require('./v' + process.env.A + '.js');",
    { 'src/v1.js': OLD },
    { 'src/v2.js': NEW },
  ),
  'the first file for a computed path': edit(
    "require('./all/' + process.env.A + '.js');",
    { 'src/all/notes.md': '' },
    { 'src/all/a.js': NEW },
  ),
  'a new source map': importing(
    './a',
    { 'src/a.js': `${OLD}\n//# sourceMappingURL=../a.map` },
    { 'a.map': json({ version: 3, sources: ['original.ts'], mappings: 'AAAA' }) },
  ),
  'a new answer of require.resolve': edit("console.log(require.resolve('../a'));", {}, { 'a.js': '' }),
};

const links = {
  'a changed link to a file': importing(
    './a',
    { ...both('.'), 'src/a.js': { link: 'old.js' } },
    { 'src/a.js': { link: 'new.js' } },
  ),
  'a changed link to a parent directory': importing(
    '../current/lib/a',
    { 'v1/lib/a.js': OLD, 'v2/lib/a.js': NEW, current: { link: 'v1' } },
    { current: { link: 'v2' } },
  ),
  'a changed link to a scoped package': importing(
    '@own/store',
    { 'v1/index.js': OLD, 'v2/index.js': NEW, 'node_modules/@own/store': { link: 'v1' } },
    { 'node_modules/@own/store': { link: 'v2' } },
  ),
  'a changed link to a substitute': {
    ...importing('store', { ...both('.'), 'fake.js': { link: 'old.js' } }, { 'fake.js': { link: 'new.js' } }),
    replace: { store: './fake.js' },
  },
};

const packages = {
  'a save in a package': importing('store', { [`${STORE}/index.js`]: OLD }, { [`${STORE}/index.js`]: NEW }),
  'a new main of a package': importing(
    'store',
    { ...both(STORE), [`${STORE}/package.json`]: json({ main: 'old' }) },
    { [`${STORE}/package.json`]: json({ main: 'new' }) },
  ),
  'a main that has been built': importing(
    'store',
    { [`${STORE}/index.js`]: OLD, [`${STORE}/package.json`]: json({ main: 'dist/a' }) },
    { [`${STORE}/dist/a.js`]: NEW },
  ),
  'an export that has been built': edit(
    optional('store/a'),
    { [`${STORE}/package.json`]: json({ exports: { './*': { node: './dist/*.js' } } }) },
    { [`${STORE}/dist/a.js`]: NEW },
  ),
  'a nearer package': importing('store', { [`${STORE}/index.js`]: OLD }, { [`src/${STORE}/index.js`]: NEW }),
  'a nearer dependency of a package': importing(
    'store',
    { [`${STORE}/index.js`]: "require('b');", 'node_modules/b/index.js': OLD },
    { [`${STORE}/node_modules/b/index.js`]: NEW },
  ),
  'an optional dependency of a package': importing(
    'store',
    { [`${STORE}/index.js`]: "exports.load = () => require('@own/b');", 'node_modules/@own/c.js': '' },
    { 'node_modules/@own/b/index.js': NEW },
  ),
  'a save in the matchers of Vitest': edit(
    "import { expect } from 'vitest'; expect(1);",
    {
      'node_modules/vitest/package.json': json({ dependencies: {} }),
      'node_modules/vitest/dist/index.js': '',
      'node_modules/chai/index.js': OLD,
    },
    { 'node_modules/chai/index.js': NEW },
  ),
};

const manifests = {
  'a package.json in a directory': importing(
    '../lib',
    { 'lib/index.js': OLD, 'lib/b.js': NEW },
    { 'lib/package.json': json({ main: 'b.js' }) },
  ),
  'a package.json that makes TypeScript an ES module': importing(
    '../lib/deep/a',
    { 'lib/deep/a.ts': 'export {}; console.log(typeof module);' },
    { 'lib/package.json': json({ type: 'module' }) },
  ),
  'a new target of a subpath import': importing(
    '#store',
    { ...both('src'), 'src/package.json': json({ imports: { '#store': './old.js' } }) },
    { 'src/package.json': json({ imports: { '#store': './new.js' } }) },
  ),
  'a new file for a package that imports itself': importing(
    'own',
    { 'lib/a.ts': OLD, 'package.json': json({ name: 'own', exports: './lib/a.js' }) },
    { 'lib/a.js': NEW },
  ),
};

const compilerSettings = {
  'a nested tsconfig.json': edit(FIELD, {}, { 'src/tsconfig.json': WITHOUT_FIELDS }),
  'a jsconfig.json': importing(
    'store',
    { [`${STORE}/index.js`]: OLD, 'a.js': NEW },
    { 'jsconfig.json': alias('./a.js') },
  ),
  'a save of a base': importing(
    'store',
    { ...both('.'), 'src/tsconfig.json': json({ extends: '../base' }), 'base.json': alias('./old.js') },
    { 'base.json': alias('./new.js') },
  ),
  'a nearer base in a package': edit(
    FIELD,
    { 'src/tsconfig.json': json({ extends: 'base/tsconfig.json' }), 'node_modules/base/tsconfig.json': '{}' },
    { 'src/node_modules/base/tsconfig.json': WITHOUT_FIELDS },
  ),
  'another base in the exports of a package': edit(
    FIELD,
    {
      'tsconfig.json': json({ extends: 'base/strict' }),
      'node_modules/base/package.json': json({ exports: { './strict': './old.json' } }),
      'node_modules/base/old.json': '{}',
      'node_modules/base/newer.json': WITHOUT_FIELDS,
    },
    { 'node_modules/base/package.json': json({ exports: { './strict': './newer.json' } }) },
  ),
  'a file in an earlier target of paths': importing(
    'store',
    { 'tsconfig.json': alias('./first/a', './second/a'), 'second/a.ts': OLD },
    { 'first/a.ts': NEW },
  ),
  'a file under baseUrl': importing(
    'store',
    { 'tsconfig.json': settings({ baseUrl: 'lib' }), [`${STORE}/index.js`]: OLD },
    { 'lib/store.ts': NEW },
  ),
};

const inDoubt: Readonly<Record<string, Edit>> = {
  'a base that was missing': {
    ...edit(
      FIELD,
      { 'tsconfig.json': json({ extends: './generated/base' }) },
      { 'generated/base.json': WITHOUT_FIELDS },
    ),
    isInDoubt: true,
  },
  'a file that a generated loader lacked': {
    ...importing(
      './a.mjs',
      { 'src/a.mjs': "import{createRequire}from'module';const require=createRequire(import.meta.url);require('./b')" },
      { 'src/b.js': NEW },
    ),
    isInDoubt: true,
  },
  'a save of a file that is imported with a query': {
    ...importing('./a.js?v=1', { 'src/a.js': OLD }, { 'src/a.js': NEW }),
    isInDoubt: true,
  },
};

export const edits: Readonly<Record<string, Edit>> = {
  ...sources,
  // Windows allows symbolic links only to administrators.
  ...(process.platform !== 'win32' && links),
  ...packages,
  ...manifests,
  ...compilerSettings,
  ...inDoubt,
};
