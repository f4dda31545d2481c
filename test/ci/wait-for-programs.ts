// A setup file for the group `programs`. `.ci/run` removes the file that this variable names when it has installed them.
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 500;

while (existsSync(process.env.CI_INSTALLING ?? '')) await sleep(POLL_MS);
