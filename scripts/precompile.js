// Writes dist/precompiled/, which src/cli/precompiled.ts loads. It contains each module of dist/ as a script, with its
// bytecode. V8 compiles functions lazily, so a few commands are run first. The build runs this script in a separate
// process.
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import v8 from 'node:v8';
import { init, parse } from 'es-module-lexer';
import precompiled from '../dist/precompiled.cjs';

const { directory, load, loaded, scriptOf, storedAs } = precompiled;
const dist = fileURLToPath(new URL('../dist', import.meta.url));

/** The entry points that Node loads directly: the library, for protocol files. */
const ENTRIES = ['index.js', 'core.js'];

const REHEARSED = [
  ['validate', 'scenarios/raft/leader-crash.yaml'],
  ['run', 'scenarios/raft/leader-crash.yaml', '--seed', '1'],
];

/** Rewrites each `a as b` pair in a list of names. */
const renamed = (names, pair) => names.replace(/([\w$]+) as ([\w$]+)/g, pair);

/**
 * Converts a module to a function, preserving line numbers. It handles only the forms that the bundler emits. Any other
 * form causes a syntax error, which fails the build.
 */
function asScript(module) {
  let code = module.replace(
    /^export (\{.*\}) from (.*)/m,
    (_, names, from) => `import ${names} from ${from}\nexport ${renamed(names, '$2')};`,
  );
  for (const { type, importStart, importEnd } of parse(code)[0].toReversed()) {
    const rewritten = asCall(type, code.slice(importStart, importEnd));
    code = code.slice(0, importStart) + rewritten + code.slice(importEnd);
  }
  code = code.replace(/(?<=\n)export (\{.*\});\s*$/, (_, names) => `return ${renamed(names, '$2: $1')};`);
  // The bundler declares classes with `var`. V8 can embed a constant in optimised code, but must load a variable.
  code = code.replace(/^var (?=[\w$]+ = class\b)/gm, 'const ');
  // ASCII needs no decoding and takes half the memory.
  code = code.replace(/[\x80-\uffff]/g, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return `(function (importNow, importLater, importMeta) { 'use strict'; ${code}\n})`;
}

function asCall(type, text) {
  if (text === 'import.meta') return 'importMeta';
  if (type === 'dynamic') return text.replace('import', 'importLater');
  if (text.startsWith('import "')) return text.replace(/^import (".*")/, 'importNow($1)');
  return text.replace(/^import (.*) from (".*")/, (_, names, from) => {
    return `const ${renamed(names, '$1: $2')} = importNow(${from})`;
  });
}

/**
 * Returns a module that re-exports a script's exports, so that protocol files get the same classes as the command line.
 */
function entryOf(file, module) {
  const names = parse(module)[1].map(({ name }) => name);
  const taken = names.length === 0 ? '' : `export const { ${names.join(', ')} } = `;
  // An `import` would make Node load a parser to find the exports of the CommonJS file.
  const require = "process.getBuiltinModule('node:module').createRequire(import.meta.url)";
  return `${taken}${require}('../../precompiled.cjs').load('${file}');\n`;
}

const written = new Set();

/** Writes atomically, so that a concurrently running command sees either the old file or the new one. */
function write(path, ...parts) {
  mkdirSync(dirname(path), { recursive: true });
  const unfinished = join(dist, `.unfinished-${process.pid}`);
  writeFileSync(unfinished, Buffer.concat(parts.map((part) => Buffer.from(part))));
  renameSync(unfinished, path);
  written.add(path);
}

await init;
const scripts = new Map();
const chunks = readdirSync(join(dist, 'chunks')).map((name) => join('chunks', name));
for (const file of [...chunks, ...ENTRIES, 'cli.js', 'worker.js', 'grader.js']) {
  const module = readFileSync(join(dist, file), 'utf8');
  scripts.set(file, asScript(module));
  write(storedAs(file), scripts.get(file), '\0');
  if (ENTRIES.includes(file)) write(join(directory, file), entryOf(file, module));
}

// Bytecode is valid only under the flags that it was created with, so keep Node's startup flags.
v8.setFlagsFromString = () => {};
load('index.js');
for (const args of REHEARSED) await load('cli.js').main(args);
// The build must succeed even if a change to Raft makes the warm-up scenario fail.
process.exitCode = 0;
for (const [file, text] of scripts) {
  write(storedAs(file), text, '\0', (loaded.get(file)?.script ?? scriptOf(file)).createCachedData());
}

// Remove stale files from earlier builds, including those for other Node versions.
for (const entry of readdirSync(dirname(directory), { recursive: true, withFileTypes: true })) {
  const path = join(entry.parentPath, entry.name);
  if (entry.isFile() && !written.has(path)) rmSync(path, { force: true });
}
