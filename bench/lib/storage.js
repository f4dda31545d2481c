// After each start, appends 10 MB to a log and leaves the last megabyte unsynced. The last start only checks the size.
import assert from 'node:assert';
import fs from 'node:fs';

const MEGABYTE = 2 ** 20;
const chunk = Buffer.alloc(MEGABYTE / 16, 'x');
const round = Math.floor((Date.now() % 86_400_000) / 1000);
const log = fs.openSync('log', 'a');
assert(fs.fstatSync(log).size >= 9 * MEGABYTE * round);
for (let megabytes = 1; megabytes <= 10 && round < Number(process.env.ROUNDS); megabytes += 1) {
  for (let count = 0; count < 16; count += 1) fs.writeSync(log, chunk);
  if (megabytes < 10) fs.fsyncSync(log);
}
