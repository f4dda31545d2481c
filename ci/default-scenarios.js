// Prints the scenario argument of a job of sweep.sh that names none. It prints nothing if the project file lists scenarios.
// Usage: node default-scenarios.js run|shard|hunt OPTIONS
import { loadJobOptions } from '../dist/cli.js';

const [job, text] = process.argv.slice(2);
const { defaultScenarios, splitOptions } = await loadJobOptions();
process.stdout.write(await defaultScenarios(job, splitOptions(text)));
