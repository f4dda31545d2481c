// Runs every case, one at a time, and prints its result as a line of JSON. The same file runs in Node and as a node.
import { cases } from './cases.mjs';

for (const [name, run] of Object.entries(cases)) {
  let timer;
  const late = new Promise((resolve) => {
    timer = setTimeout(resolve, 60_000, { unfinished: true });
  });
  const result = await Promise.race([(async () => ({ value: await run() }))(), late]).catch((error) => ({
    threw: String(error),
  }));
  clearTimeout(timer);
  console.log(JSON.stringify([name, result]));
}
process.exit(0);
