// Builds the player and the playground in dist/web/, each with the simulator embedded. `splitbrain view` and
// `splitbrain learn` insert the scenarios.
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { rolldown } from 'rolldown';
import { root } from './root.js';

/** Replacements that keep `node:` imports out of the library and the pages. */
export const browserPackages = {
  // The same code as ES modules, so that unused parts are left out.
  yaml: join(root, 'node_modules/yaml/browser/dist/index.js'),
  // cli-table3 needs this only for coloured borders.
  '@colors/colors/safe': false,
};

/** Bundles to one classic script, because pages opened from `file:` URLs cannot load modules. */
async function bundle(input) {
  const bundled = await rolldown({
    cwd: root,
    input,
    platform: 'browser',
    tsconfig: 'web/tsconfig.json',
    resolve: { alias: browserPackages },
    transform: { target: 'es2026' },
    // Library modules have no side effects.
    treeshake: { moduleSideEffects: (id) => !id.startsWith(join(root, 'src')) && !id.includes('cli-table3') },
    checks: { ineffectiveDynamicImport: false },
  });
  const { output } = await bundled.generate({ format: 'iife', minify: true, codeSplitting: false, comments: false });
  // Virtual modules have no package.
  return { code: output[0].code, modules: Object.keys(output[0].modules).filter((id) => !id.startsWith('\0')) };
}

/** Returns the licence notices that the bundled packages require. */
export function licencesOf(modules) {
  const packages = modules.flatMap(
    (id) => /^.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(id.replaceAll('\\', '/')) ?? [],
  );
  const directories = [...new Set(packages.filter((_, index) => index % 2 === 0))].sort();
  return directories.map((directory) => {
    const { name, version, license } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
    const file = readdirSync(directory).find((each) => /^licen[cs]e/i.test(each));
    return `${name} ${version}\n\n${file === undefined ? license : readFileSync(join(directory, file), 'utf8').trim()}`;
  });
}

/** Escapes sequences that would close the script element. */
const inert = (text) => text.replaceAll('</', '<\\/').replaceAll('<!--', '<\\!--');
const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** Tests for the newest feature that the pages use. It is a separate script, because an old browser may not parse theirs. */
const BROWSER_CHECK = `if (!Map.prototype.getOrInsertComputed)
  document.body.textContent = 'This browser is too old for this page. Open it in a current Chrome, Edge, Firefox or Safari.';`;

/**
 * Builds a page with the simulator embedded, from an entry script and the styles in `folders`. The `{{opening}}`
 * placeholder is left for the caller to fill. `rules` are additional content security policy directives.
 */
async function pageFrom(simulator, entry, folders, rules) {
  const player = await bundle(entry);
  const script = inert(player.code);
  const style = folders.map((part) => readFileSync(join(root, `web/${part}/style.css`), 'utf8')).join('');
  const parts = {
    // The worker and users' protocol files load from blobs. The page has no network access.
    policy: [
      `default-src 'none'`,
      `script-src ${hash(script)} ${hash(BROWSER_CHECK)} blob:`,
      `worker-src blob:`,
      `style-src ${hash(style)}`,
      `img-src data:`,
      `base-uri 'none'`,
      `form-action 'none'`,
      ...rules,
    ].join('; '),
    style,
    simulator: simulator.compressed,
    licences: licencesOf([...simulator.modules, ...player.modules]).join('\n\n---\n\n'),
    script,
    check: BROWSER_CHECK,
  };
  const template = readFileSync(join(root, 'web/page.template'), 'utf8');
  return template.replace(/\{\{(\w+)\}\}/g, (mark, name) => parts[name] ?? mark);
}

/** The folders with the styles of the player. */
const STAGE = ['player', 'cluster', 'branch', 'editor'];

export async function buildPage() {
  const directory = join(root, 'dist/web');
  mkdirSync(directory, { recursive: true });
  const { code, modules } = await bundle('web/simulation/worker.ts');
  const simulator = { modules, compressed: gzipSync(code, { level: 9 }).toString('base64') };
  const write = async (name, folders, rules) =>
    writeFileSync(join(directory, `${name}.html`), await pageFrom(simulator, `web/${name}/main.tsx`, folders, rules));
  await write('player', [...STAGE, 'report', 'lesson', 'histories'], []);
  // Browsers add style attributes to editable content.
  await write('playground', [...STAGE, 'lesson', 'playground'], [`style-src-attr 'unsafe-inline'`]);
  copyFileSync(join(root, 'web/site/style.css'), join(directory, 'site.css'));
}
