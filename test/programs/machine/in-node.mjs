// Runs cases.mjs in Node itself. The test sends each signal, and then confirms it with a line.
import { once } from 'node:events';
import main from './cases.mjs';

await main({
  mark(name) {
    console.log(`signal ${name}`);
    return once(process.stdin, 'data');
  },
});
process.exit();
