// The law: a server that acknowledges before its data is durable fails under power failures, and its twin, which
// acknowledges afterwards, never does.

import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { find, isSupported } from '../programs/native/scenarios.ts';
import { type Cell, cellsOf, limitOf, losesOrder } from './durability/cells.ts';
import { findsLoss, installPrograms } from './durability/judge.ts';
import { SERVERS } from './durability/servers.ts';

const runsNativePrograms = isSupported && Boolean(find('gcc'));
let directory: string;

beforeAll(() => {
  directory = installPrograms();
  if (runsNativePrograms) execFileSync('gcc', ['-w', 'server.c', '-o', 'server'], { cwd: directory });
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

function titleOf({ replies, sync, timing, state }: Cell): string {
  return `replies: ${replies}, sync: ${sync}, crash: ${timing} and ${state}`;
}

for (const server of SERVERS) {
  describe.runIf(server.kind !== 'native' || runsNativePrograms)(`a server with ${server.name}`, () => {
    for (const cell of cellsOf(server)) {
      const limit = limitOf(cell);
      // A stated limit must still show, so that the manual loses it when it is corrected.
      const mustFail = limit === null ? losesOrder(cell) : !losesOrder(cell);
      const verdict = mustFail ? 'fails' : 'passes';
      const claim = limit === null ? verdict : `${verdict} wrongly, because ${limit}`;

      it(`${claim} (${titleOf(cell)})`, async () => {
        expect(await findsLoss(cell, directory)).toBe(mustFail);
      });
    }
  });
}
