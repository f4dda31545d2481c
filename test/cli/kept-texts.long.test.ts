import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { hashOfDocument } from '../../src/operations/store/formats/identity.ts';
import { sampled } from '../size.ts';
import { coldSplitbrain, directoryWith } from './binary.ts';

const scenarioWith = (protocol: string) => `scenario: app\nprotocol: ${protocol}\nrun: { for: 1s, seeds: 1 }`;

function projectWith(files: Record<string, string>) {
  const directory = directoryWith(files);
  return { directory, run: (...args: string[]) => coldSplitbrain(args, { directory }) };
}

const VARIABLES: [written: string, value: string][] = [
  ['1.10', '1.10'],
  ['007', '007'],
  ['True', 'True'],
  [String.raw`"a:\nb"`, 'a:\nb'],
  [String.raw`"user:\nFAKE-second-line"`, 'user:\nFAKE-second-line'],
];

it.each(sampled(VARIABLES, 4))(
  'a kept regression gives its program the variable %s as the run did',
  (written, value) => {
    const { directory, run } = projectWith({
      'main.mjs': `if (process.env.KEY === ${JSON.stringify(value)}) throw new Error('bug');`,
      'app.yaml': scenarioWith(`{ main: ./main.mjs, env: { KEY: ${written} } }`),
    });
    expect(run('run', 'app.yaml', '--jobs', '1', '--keep', 'kept').code).toBe(1);
    expect(run('run', 'kept/app-exception.yaml', '--jobs', '1').stdout).toContain('Error: bug');
    for (const file of readdirSync(join(directory, 'kept')))
      expect(readFileSync(join(directory, 'kept', file), 'utf8')).not.toContain('FAKE');
  },
);

it('merge opens a report of 1.x, which hashed such a variable as a number, but not after an edit', () => {
  const { directory, run } = projectWith({
    'main.mjs': '',
    'app.yaml': scenarioWith('{ main: ./main.mjs, env: { V: 1.10 } }'),
  });
  const { code, stdout } = run('run', 'app.yaml', '--jobs', '1', '--reporter', 'json');
  const report = JSON.parse(stdout);
  const hashWith = (V: unknown) =>
    hashOfDocument({ scenario: 'app', protocol: { main: './main.mjs', env: { V } }, run: { for: '1s', seeds: 1 } });
  expect(report.scenarios[0].identity.scenario).toBe(hashWith('1.10'));
  const mergedWith = (value: number, version: string) => {
    const edited = stdout
      .replace(hashWith('1.10'), hashWith(value))
      .replace(`"${report.tool.version}"`, `"${version}"`);
    writeFileSync(join(directory, 'old.json'), edited);
    return run('merge', 'old.json');
  };
  expect(mergedWith(1.1, '1.4.6').code).toBe(code);
  expect(mergedWith(1.2, '1.4.6').stderr).toContain('has changed');
  expect(mergedWith(1.1, '2.0.0').stderr).toContain('has changed');
});
