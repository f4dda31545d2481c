import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { directoryWith, splitbrain } from './binary.ts';
import { calmScenario, store } from './gate/store.ts';

/** @param disguise code that makes Node look like another platform */
function run(command: string, files: Readonly<Record<string, string>>, disguise = '') {
  const directory = directoryWith({ ...files, 'disguise.cjs': disguise });
  const environment = { NODE_OPTIONS: `--require ${JSON.stringify(join(directory, 'disguise.cjs'))}` };
  const { code, stdout, stderr } = splitbrain(command.split(' '), { directory, environment });
  return { code, text: (stdout + stderr).replace(/\s+/g, ' '), directory };
}

const withProcess = (field: string, value: string) =>
  `Object.defineProperty(process, '${field}', { value: '${value}' })`;
const WINDOWS = `${withProcess('platform', 'win32')}; delete process.env.MSYSTEM`;
const OTHER_PROCESSOR = withProcess('arch', 'riscv64');
const NO_PROC = `const fs = require('node:fs');
for (const name of ['existsSync', 'readFileSync']) {
  const real = fs[name];
  fs[name] = (path, ...rest) => real(String(path).startsWith('/proc/') ? '/no/proc' : path, ...rest);
}`;
const scenario = (protocol: string) =>
  `scenario: a\nprotocol: ${protocol}\nnodes: 1\nrun: { for: 100ms, settle: 0s, seed: 1 }\n`;
const stored = (file: string, extra = '') => ({
  [file]: extra + store({ isDurable: true }),
  'a.yaml': calmScenario(`./${file}`),
});

it.each([
  ['new a -o .\\a,b.yaml', WINDOWS, 'splitbrain run "./a,b.yaml"'],
  ['new a --language python', WINDOWS, 'WSL'],
  ['new a --system etcd', OTHER_PROCESSOR, 'Apple Silicon'],
  ['list', "process.versions.deno = '2.0.0'", 'Install Node'],
])('gives advice for the platform in `%s`', (command, disguise, advice) => {
  expect(run(command, {}, disguise).text).toContain(advice);
});

it.each([stored('a.js'), stored('a.ts'), { 'a.js': '', 'a.yaml': scenario('{ main: ./a.js }') }])(
  'recognises the packages of another platform (%#)',
  (files) => {
    expect(run('run a.yaml --strict', files, OTHER_PROCESSOR)).toMatchObject({
      code: 2,
      text: expect.stringContaining('run npm install'),
    });
  },
);

it('prints a command that cmd has to accept a baseline', () => {
  const files = { 'a.yaml': 'scenario: a\nprotocol: raft\nnodes: 3\nclients: 1\nrun: { for: 1s, seeds: 1..10 }' };
  const report = (latency: string) => {
    const { directory } = run(`run a.yaml --jobs 1 --set network.latency=${latency} --reporter json=a.json`, files);
    return readFileSync(join(directory, 'a.json'), 'utf8');
  };
  const reports = { 'ci/old.json': report('1ms'), 'a+b.json': report('9ms') };
  expect(run('compare ci/old.json a+b.json', reports, WINDOWS).text).toContain('copy "a+b.json" "ci\\old.json"');
});

it('names the place of inexact maths', () => {
  expect(run('run a.yaml --deny-warnings', stored('a.js', 'Math.sin(1);\n'))).toMatchObject({
    code: 0,
    text: expect.stringContaining('Math.sin (a.js:1)'),
  });
});

it('loads a script with CRLF', () => {
  const files = {
    'a.ts': '#!/usr/bin/env node\r\nconsole.log(import.meta.url);\r\n',
    'a.yaml': scenario('{ main: ./a.ts }'),
  };
  expect(run('validate a.yaml', files).code).toBe(0);
});

it('gives artifacts names that differ by more than case', () => {
  const files = {
    'a.js': 'throw new Error()',
    'a.yaml': `${scenario('{ main: ./a.js }')}variants: { Big: {}, big: {} }`,
  };
  const names = readdirSync(join(run('run a.yaml', files).directory, 'splitbrain-failures'));
  expect(names).toEqual(expect.arrayContaining(['a-Big-1.json', 'a-big-2-1.json']));
});

it.skipIf(process.platform === 'win32').each([
  ['exit 3', 'with exit code 3'],
  ['kill -TERM $$', 'on signal SIGTERM'],
])('reports `%s` without /proc', (script, ending) => {
  const files = { 'a.yaml': scenario(`{ speaks: maelstrom, run: [sh, -c, '${script}'] }`) };
  expect(run('run a.yaml', files, NO_PROC).text).toContain(ending);
});
