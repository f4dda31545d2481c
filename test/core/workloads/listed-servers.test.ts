import { describe, expect, it } from 'vitest';
import { load } from '../../protocols/presets/run.ts';
import { hardCase } from '../runner/scenario-of.ts';

/** n1 is always the primary, so n2 redirects every request. */
function runWith(ask: string) {
  const { result, trace } = hardCase(
    1,
    'protocol: primary-backup',
    `clients: { count: 1, rate: 5/s, ask: ${ask} }`,
    'run: { for: 2s, settle: 1s }',
  );
  const toN2 = trace.filter((row) => row.kind === 'send' && row.node === 'c1' && row.to === 'n2');
  const hasNote = result.facts?.some(({ property }) => property === 'clients.ask') ?? false;
  return { alwaysAsksN2: toN2.length >= result.operations.ok, hasNote };
}

describe('a list in clients.ask', () => {
  it('is left after a redirect, and the run says so', () => {
    expect(runWith('[n2]')).toEqual({ alwaysAsksN2: false, hasNote: true });
  });

  it('needs no note while the clients use a listed server', () => {
    expect(runWith('[n1, n2]')).toEqual({ alwaysAsksN2: false, hasNote: false });
  });

  it("applies to every operation under 'any'", () => {
    expect(runWith('{ any: [n2] }')).toEqual({ alwaysAsksN2: true, hasNote: false });
  });

  it.each(['{}', '{ all: [n1] }', '{ any: [] }', '{ any: [n9] }', '{ any: nearest }'])('rejects %s', (ask) => {
    expect(load(`protocol: raft\nclients: { ask: ${ask} }`).problems).not.toEqual([]);
  });
});
