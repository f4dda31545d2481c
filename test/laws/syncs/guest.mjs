// The simulated program. Its first process performs the steps, and its second one reports the files in a mark.

import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const SECTOR_BYTES = 512;
const { steps, awaitsAll, startMs } = JSON.parse(Buffer.from(process.env.INPUT, 'hex'));
const fsync = promisify(fs.fsync);

const pathOf = (name) => `data/${name}`;
const open = (name) => fs.openSync(pathOf(name), name === '.' ? 'r' : 'r+');
const sectorsOf = (digits) => [...digits].map((digit) => digit.repeat(SECTOR_BYTES)).join('');

async function prepare() {
  fs.mkdirSync('data');
  for (const name of ['a', 'b']) fs.writeFileSync(pathOf(name), sectorsOf('00'));
  await Promise.all(['a', 'b', '.'].map((name) => fsync(open(name))));
}

async function perform() {
  for (const { op, name, to, sector, digits, ms } of steps) {
    if (op === 'create') fs.writeFileSync(pathOf(name), '');
    else if (op === 'write') fs.writeSync(open(name), sectorsOf(digits), sector * SECTOR_BYTES);
    else if (op === 'rename') fs.renameSync(pathOf(name), pathOf(to));
    else if (op === 'unlink') fs.unlinkSync(pathOf(name));
    else if (op === 'sleep') await sleep(ms);
    else if (op === 'yield') await fs.promises.stat('data');
    else if (op === 'awaited-sync' || awaitsAll) await fsync(open(name));
    else fs.fsyncSync(open(name));
  }
}

/** Returns one digit for each sector, and `_` for a sector whose data is lost. */
function digitsOf(name) {
  const firstBytes = fs.readFileSync(pathOf(name)).filter((_, at) => at % SECTOR_BYTES === 0);
  return firstBytes.toString().replaceAll('\0', '_');
}

export default async function main(node) {
  // The process must still be running when the power fails.
  setInterval(() => {}, 60_000);
  if (node.incarnation === 1) {
    await Promise.all([sleep(startMs), prepare()]);
    await perform();
  } else {
    const files = fs.readdirSync('data').map((name) => [name, digitsOf(name)]);
    node.mark(JSON.stringify(Object.fromEntries(files)));
  }
}
