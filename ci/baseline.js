// Prints the baseline that the options or the project file name, if there is one.
// Usage: node baseline.js OPTIONS
import { loadJobOptions } from '../dist/cli.js';

const { baselineOf, splitOptions } = await loadJobOptions();
process.stdout.write(await baselineOf(splitOptions(process.argv[2])));
