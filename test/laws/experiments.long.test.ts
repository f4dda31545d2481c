import { it } from 'vitest';
import { experiments } from './experiments/index.ts';

for (const { name, statement, test } of experiments) it(`${name}: ${statement}`, test);
