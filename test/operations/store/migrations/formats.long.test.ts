import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { migrate, type Step } from '../../../../src/operations/store/migrations/formats.ts';
import { migrateReport } from '../../../../src/operations/store/migrations/reports.ts';
import { schemaVersion } from '../../../../src/report/index.ts';
import { splitbrain, temporaryDirectory } from '../../../cli/binary.ts';

/** A format with three versions. */
const steps: readonly Step[] = [
  ({ leader, ...rest }) => ({ ...rest, office: leader }),
  (document) => ({ ...document, office: [document.office] }),
];

it.each([
  [{ schemaVersion: 1, leader: 'n1', seed: 3 }],
  [{ schemaVersion: 2, office: 'n1', seed: 3 }],
  [{ schemaVersion: 3, office: ['n1'], seed: 3 }],
])('%o is migrated by the missing steps', (document) => {
  expect(migrate(document, steps, 'x.json')).toEqual({ schemaVersion: 3, office: ['n1'], seed: 3 });
});

it.each([
  [4, 'x.json has schema version 4, but this splitbrain supports versions up to 3.'],
  [undefined, 'x.json has no schema version.'],
  ['1', 'x.json has no schema version.'],
  [0, 'x.json has no schema version.'],
])('schema %s is rejected', (version, message) => {
  expect(() => migrate({ schemaVersion: version }, steps, 'x.json')).toThrow(message);
});

it('reports are written in the latest supported schema', () => {
  expect(migrateReport({ schemaVersion: 1 }, 'x.json', new Set())).toEqual({ schemaVersion });
});

it('a history of a later version is rejected at its first line', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'later.ndjson'), '{"schemaVersion":2,"kind":"history"}\n');
  const { code, stderr } = splitbrain(['check', 'later.ndjson', '--model', 'register'], { directory });
  expect(code).toBe(2);
  expect(stderr).toContain('later.ndjson has schema version 2, but this splitbrain supports versions up to 1.');
});
