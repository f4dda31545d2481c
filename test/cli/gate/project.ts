import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { splitbrain, temporaryDirectory } from '../binary.ts';
import { calmScenario, store } from './store.ts';

type Files = Readonly<Record<string, string>>;

/** Creates a project with a correct protocol, one scenario, and the given files. */
export function project(files: Files = {}) {
  return builtInProject({
    'store.js': store({ isDurable: true }),
    'tests/a.yaml': calmScenario('../store.js'),
    ...files,
  });
}

/** Creates a project with only the given files. Without a protocol file, its commands can use the warm process. */
export function builtInProject(files: Files) {
  const directory = temporaryDirectory();
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(directory, file)), { recursive: true });
    writeFileSync(join(directory, file), text);
  };
  const usual = { 'splitbrain.yaml': 'scenarios: [tests]\njobs: 1\nhunt: { seeds: 12, corpus: corpus }\n' };
  for (const [file, text] of Object.entries({ ...usual, ...files })) write(file, text);
  const cli = (command: string) => splitbrain(command.split(' '), { directory });
  const json = (command: string) => JSON.parse(cli(`${command} --reporter json`).stdout);
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  return { directory, read, write, cli, json };
}
