import { expect, it } from 'vitest';
import { anomalies, anomalyNamed, levels } from '../../src/core/checkers/transactions/levels.ts';
import { names, page, rows, section } from './excerpts.ts';

const text = page('reference/histories.md');

it('describes every anomaly as the code does', () => {
  const listed = rows(section(text, 'Anomalies'));
  expect(listed).toEqual(anomalies.map((name) => [name, anomalyNamed(name).about]));
});

it('lists the anomalies that each level forbids', () => {
  const listed = section(text, 'Levels');
  expect(names(listed)).toEqual(levels);
  const added = rows(listed).map(([, , proscribes]) =>
    anomalies.filter((name) => proscribes!.split(/[ ,:]+/).includes(name)),
  );
  const expected = levels.map((level, index) =>
    anomalies.filter((name) => {
      const [weakest] = anomalyNamed(name).refutes;
      return name === 'internal' ? index === 0 : weakest === level;
    }),
  );
  // The row of snapshot isolation names the anomalies that it allows.
  const allowed = anomalies.filter((name) => !anomalyNamed(name).refutes.includes('snapshot-isolation'));
  expect(added).toEqual(expected.with(levels.indexOf('snapshot-isolation'), allowed));
});
