// Compares the figures of this build with those of each release. To record a release:
//   RECORD_FIGURES=1 npx vitest run test/relations/releases
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { version } from '../../src/core/base/version.ts';
import { metricsOf } from '../../src/core/metrics/registry.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { sampled } from '../size.ts';
import { type Cell, cells, documentOf } from './figures-grid.ts';

const directory = join(import.meta.dirname, 'released-figures');
const RECORDED_CELLS = cells.filter((_, index) => index % 7 === 0);

/** The trace hash of a cell's first seed, and a digest of the samples of each `metric@revision`. */
function figuresOf(cell: Cell) {
  const [scenario] = scenariosOf(JSON.stringify(documentOf(cell)));
  const { hash, metrics } = runSeed(scenario!, 1).result;
  const applying = metricsOf(scenario!.protocol).filter(({ appliesTo }) => appliesTo?.(scenario!.protocol) !== false);
  const digests = applying.map(({ name, revision = 1 }) => {
    const values = JSON.stringify((metrics[name] ?? []).map(({ value }) => value));
    return [`${name}@${revision}`, createHash('sha1').update(values).digest('hex').slice(0, 6)];
  });
  return { name: cell.name, hash, digests: Object.fromEntries(digests) };
}

it.each(readdirSync(directory))('equal trace hashes give the samples of %s, unless the revision has risen', (file) => {
  const lines = sampled(readFileSync(join(directory, file), 'utf8').trim().split('\n'), 2);
  const identical = lines
    .map((line) => JSON.parse(line))
    .map((released) => ({ released, now: figuresOf(cells.find(({ name }) => name === released.name)!) }))
    .filter(({ released, now }) => released.hash === now.hash);
  const changed = identical.flatMap(({ released, now }) =>
    Object.keys(now.digests)
      .filter((metric) => metric in released.digests && released.digests[metric] !== now.digests[metric])
      .map((metric) => `${metric} in ${now.name}`),
  );
  expect(identical.length).toBeGreaterThan(lines.length / 2);
  expect(changed).toEqual([]);
});

it.runIf(process.env.RECORD_FIGURES)('records this release', () => {
  const lines = RECORDED_CELLS.map((cell) => `${JSON.stringify(figuresOf(cell))}\n`);
  writeFileSync(join(directory, `${version}.ndjson`), lines.join(''));
});
