import fs from 'node:fs';
import { promisify } from 'node:util';
import { inDirectory } from './fs.mjs';

const namesIn = async (directory) => {
  const names = [];
  for await (const { name } of directory) names.push(String(name));
  return names.sort();
};
const closed = (path) => {
  const directory = fs.opendirSync(path);
  directory.closeSync();
  return directory;
};
const callbackOf = (call) => new Promise((resolve) => call((error, value) => resolve([error?.code, value?.name])));

const cases = {
  'close after a loop': async (at) => {
    const directory = await fs.promises.opendir(at('d'));
    await namesIn(directory);
    return directory.close();
  },
  'loop after a break': async (at) => {
    const directory = await fs.promises.opendir(at('.'));
    for await (const _ of directory) break;
    return namesIn(directory);
  },
  'read during a loop': async (at) => {
    const directory = await fs.promises.opendir(at('.'));
    let turns = 0;
    for await (const _ of directory) turns += (await directory.read()) === null ? 10 : 1;
    return turns;
  },
  'closeSync twice': (at) => closed(at('d')).closeSync(),
  'readSync after closeSync': (at) => closed(at('d')).readSync(),
  'read after closeSync': (at) => closed(at('d')).read(),
  'read with a callback after closeSync': (at) => callbackOf((done) => closed(at('d')).read(done)),
  'close with a callback after closeSync': (at) => callbackOf((done) => closed(at('d')).close(done)),
  'read with a callback': async (at) => {
    const directory = fs.opendirSync(at('d'));
    const results = [
      await callbackOf((done) => directory.read(done)),
      await callbackOf((done) => directory.read(done)),
    ];
    await promisify(directory.close).call(directory);
    return results;
  },
  'a recursive loop': async (at) => namesIn(await fs.promises.opendir(at('.'), { recursive: true })),
  'names as buffers': (at) => {
    const directory = fs.opendirSync(at('d'), { encoding: 'buffer' });
    const { name } = directory.readSync();
    directory.closeSync();
    return Buffer.isBuffer(name);
  },
  'open a file': (at) => fs.opendirSync(at('f')),
  'open a missing directory': (at) => fs.promises.opendir(at('none')),
};

export default Object.fromEntries(Object.entries(cases).map(([name, action]) => [name, inDirectory(action)]));
