import { readFileSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { loadTsconfigReader } from '../../../../io/build-tools.ts';
import { isInstalled } from '../../../../io/files.ts';
import { ancestorsOf, remembering } from '../project.ts';
import { ANY_STEM } from './input-state.ts';
import type { VisitedPaths } from './visited-paths.ts';

const CONFIG_FILES = ['tsconfig.json', 'jsconfig.json'];
const YARN_FILES = ['.pnp.cjs', '.pnp.js', '.pnp.data.json'];
const RELATIVE = /^\.\.?([\\/]|$)/;
const PACKAGE_NAME = /^(@[^/]*\/)?[^/]*/;
const BYTE_ORDER_MARK = /^\uFEFF/;
/** The reader of tsconfig.json names the paths that it has tried only in the keys of its cache. */
const TRIED_PATH = /^\w+Sync:(.*?)(?::utf8)?$/;
/** Such a key holds a result that the reader has derived from a package.json, which has a key of its own. */
const RESOLVED_EXPORT = 'resolveFromPackageJsonPath:';

type Manifest = Partial<Record<'name' | 'main' | 'module' | 'exports' | 'imports', unknown>>;
/** Returns the paths that a tsconfig.json gives to a name. */
type Aliases = (specifier: string) => readonly string[];

/**
 * Visits every path that an import could lead to, because the bundler reports only the one that it has chosen. The
 * search does not stop at a match, so it needs none of the bundler's priorities and conditions. Its methods throw if a
 * package.json or tsconfig.json is invalid.
 */
export class ImportSearch {
  private readonly visited: VisitedPaths;

  constructor(visited: VisitedPaths) {
    this.visited = visited;
  }

  /** Visits the files that decide how the sources in a directory are resolved and compiled. */
  readonly visitSettings = remembering((directory): void => {
    this.aliasesIn(directory);
    for (const each of ancestorsOf(directory)) this.visitManifests(each);
  });

  private readonly visitManifests = remembering((directory): void => {
    for (const name of ['package.json', ...YARN_FILES]) this.visited.read(join(directory, name));
  });

  /** @param directory the directory of the importing file */
  visitImport(specifier: string, directory: string): void {
    if (RELATIVE.test(specifier)) {
      this.visitRelative(specifier, directory);
      return;
    }
    for (const aliases of this.aliasesIn(directory)) for (const path of aliases(specifier)) this.visitPath(path);
    if (isAbsolute(specifier)) this.visitPath(resolve(specifier));
    else if (specifier.startsWith('#')) this.visitSubpathImport(specifier, directory);
    else this.visitPackage(specifier, directory);
  }

  /** The bundler reports a partly computed path as a pattern, in which `**` also matches directories. */
  private visitRelative(specifier: string, directory: string): void {
    const fixedPart = resolve(directory, specifier.replace(/[^/]*\*.*/, ''));
    if (/\*.*\//.test(specifier)) this.visited.lookUpTree(fixedPart);
    else if (specifier.includes('*')) this.visited.lookUp(join(fixedPart, ANY_STEM));
    else this.visitPath(fixedPart);
  }

  private visitSubpathImport(specifier: string, directory: string): void {
    const scope = this.scopeOf(directory);
    for (const target of targetsIn(this.manifestIn(scope)?.imports, specifier))
      if (!target.startsWith('#')) this.visitImport(target, scope);
  }

  private visitPackage(specifier: string, directory: string): void {
    const [name] = PACKAGE_NAME.exec(specifier)!;
    const subpath = `.${specifier.slice(name.length)}`;
    const homes = this.packageFoldersOf(directory).map((folder) => join(folder, name));
    // A package can import itself by its name.
    const scope = this.scopeOf(directory);
    if (this.manifestIn(scope)?.name === name) homes.push(scope);
    for (const home of homes) {
      const exported = targetsIn(this.manifestIn(home)?.exports, subpath);
      for (const target of [subpath, ...exported]) this.visitPath(resolve(home, target));
    }
  }

  /** Visits a path both as a file and as a directory. */
  private readonly visitPath = remembering((path): void => {
    const { main, module } = this.manifestIn(path) ?? {};
    for (const target of stringsIn(['.', main, module])) {
      this.visited.lookUp(resolve(path, `./${target}`));
      this.visited.lookUp(join(path, target, 'index'));
    }
  });

  private readonly packageFoldersOf = remembering((directory) =>
    ancestorsOf(directory)
      .map((each) => join(each, 'node_modules'))
      .filter((folder) => this.visited.enter(folder)),
  );

  /** Returns the nearest directory with a package.json. */
  private readonly scopeOf = remembering(
    (directory) => ancestorsOf(directory).find((each) => this.manifestIn(each) !== null) ?? directory,
  );

  private readonly manifestIn = remembering((directory): Manifest | null => {
    const file = join(directory, 'package.json');
    if (!this.visited.enter(directory) || !this.visited.read(file)) return null;
    return JSON.parse(readFileSync(file, 'utf8').replace(BYTE_ORDER_MARK, ''));
  });

  /** The bundler applies no tsconfig.json to installed packages. */
  private readonly aliasesIn = remembering((directory): readonly Aliases[] => {
    if (isInstalled(directory)) return [];
    const nearest = (name: string) =>
      ancestorsOf(directory)
        .map((each) => join(each, name))
        .find((file) => this.visited.read(file));
    return CONFIG_FILES.flatMap((name) => nearest(name) ?? []).map(this.aliasesOf);
  });

  private readonly aliasesOf = remembering((path): Aliases => {
    const { parseTsconfig, createPathsMatcher } = loadTsconfigReader();
    const tried = new Map<string, string>();
    const config = parseTsconfig(path, tried);
    const accesses = [...tried.keys()].filter((key) => !key.startsWith(RESOLVED_EXPORT));
    for (const key of accesses) this.visited.read(resolve(TRIED_PATH.exec(key)![1]!));
    const match = createPathsMatcher({ path, config });
    const bases = stringsIn(config.compilerOptions?.baseUrl).map((base) => resolve(dirname(path), base));
    return (specifier) => [
      ...(match?.(specifier) ?? []).map((target) => resolve(target)),
      ...bases.map((base) => resolve(base, specifier)),
    ];
  });
}

/** Returns all targets that `exports` or `imports` has for a name, under any condition. */
function targetsIn(table: unknown, name: string): readonly string[] {
  if (typeof table === 'string') return [table];
  return Object.entries(table ?? {}).flatMap(([key, value]) => {
    const isCondition = !/^[.#]/.test(key);
    if (isCondition || key === name) return stringsIn(value);
    const [prefix = '', suffix] = key.split('*');
    if (suffix === undefined || !name.startsWith(prefix) || !name.endsWith(suffix)) return [];
    const matched = name.slice(prefix.length, name.length - suffix.length);
    return stringsIn(value).map((target) => target.split('*').join(matched));
  });
}

function stringsIn(value: unknown): readonly string[] {
  return typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn);
}
