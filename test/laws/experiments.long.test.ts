import { it } from 'vitest';
import { experiments } from './experiments/index.js';

for (const { name, statement, test } of experiments) it(`${name}: ${statement}`, test);
