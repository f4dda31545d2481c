// Prints the baseline that the options or the project file name, if there is one.
// Exits with 1 if an invalid project file leaves that unknown.
// Usage: node baseline.js OPTIONS
import { loadJobOptions } from '../dist/cli.js';

const { baselineOf, splitOptions } = await loadJobOptions();
const baseline = await baselineOf(splitOptions(process.argv[2]));
if (baseline === null) process.exitCode = 1;
else process.stdout.write(baseline);
