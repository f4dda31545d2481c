import { expect, it } from 'vitest';
import { migrateTrace } from '../../../../src/operations/store/migrations/traces.ts';
import { Exchanges } from '../../../../src/report/processes/segments.ts';

it('a trace without decoded messages shows an HTTP request once, although its segment arrives twice', () => {
  const message = { type: 'HttpRequest', $from: 1, $to: 2, $seq: 1, summary: 'GET /a', data: { $bytes: 'GET /a' } };
  const row = { timeUs: 0, kind: 'deliver', node: 'n2', from: 'n1', to: 'n2', message };
  const exchanges = new Exchanges();
  const shown = migrateTrace([row, row]).flatMap((each) => exchanges.in(each));
  expect(shown.map(({ text }) => text)).toEqual(['receives GET /a']);
});
