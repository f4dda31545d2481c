/**
 * What `node scripts/instructions.js` has counted: a warm engine runs ten seeds of a gallery scenario. Counting goes on only
 * meanwhile, since it slows a process down fiftyfold.
 */
import { spawnSync } from 'node:child_process';
import { galleryScenario, seedsOf } from './workloads.ts';

const work = seedsOf(galleryScenario(process.argv[2]!));
const count = (state: 'on' | 'off') => spawnSync('callgrind_control', ['-i', state, String(process.pid)]);

for (let seed = 0; seed < 100; seed += 1) work();
count('on');
let events = 0;
for (let seed = 0; seed < 10; seed += 1) events += work();
count('off');
console.log(`events ${events}`);
