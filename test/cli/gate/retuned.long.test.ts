import { expect, it } from 'vitest';
import { project } from './project.ts';
import { store } from './store.ts';

const ORIGINAL = `scenario: store
protocol: ../store.js
run: { for: 1s, settle: 500ms, seeds: 1..3 }
faults: [{ at: 500ms, crash: n1, for: 50ms }]
`;

it.each([
  ['no operation succeeds', 'network: { latency: 150ms }'],
  ['its final reads cannot be checked', 'network: { loss: 100% }\nclients: { finalReads: true }'],
])('the original decides a regression in which %s', (_, fields) => {
  const { cli, read, write } = project({
    'corpus/lost.original': ORIGINAL,
    'corpus/lost.yaml': `scenario: store-shrunk
protocol: ../store.js
run: { for: 100ms, settle: 100ms, seeds: 1..1 }
expect: { eventually: [] }
${fields}`,
  });
  const fixed = cli('run --keep corpus --seeds 1 --reporter json=r.json --reporter junit=r.xml');
  expect(fixed).toMatchObject({ code: 0, stderr: expect.stringContaining('3 seeds of the original') });
  expect(read('r.xml')).not.toMatch(/<(error|failure)/);
  write('store.js', store({ isDurable: false }));
  expect(cli('run --keep corpus --seeds 1').code).toBe(1);
});
