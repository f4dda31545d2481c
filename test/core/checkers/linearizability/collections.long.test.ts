import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../../src/core/checkers/linearizability/index.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

const members = Array.from({ length: 3_000 }, (_, value) => value);

/** Yields the events of two processes, each of whose operations overlaps one of the other's. */
function* puts(f: string): Generator<HistoryEvent> {
  for (const value of members) {
    const event = { process: value % 2, f, key: '', timeUs: 0 };
    yield { ...event, type: 'invoke', value };
    if (value > 0) yield { ...event, process: (value + 1) % 2, type: 'ok', value: null };
  }
  yield { process: 1, f, key: '', timeUs: 0, type: 'ok', value: null };
}

const answered = (f: string, value: unknown): HistoryEvent[] => [
  { process: 7, type: 'invoke', f, key: '', value: null, timeUs: 0 },
  { process: 7, type: 'ok', f, key: '', value, timeUs: 0 },
];

/** With a full copy per state, these histories would exceed this limit several times over. */
const options = { core: true, memory: 8 * 2 ** 20 };

describe.each([
  ['set', 'add'],
  ['log', 'append'],
] as const)('a %s of three thousand members', (name, put) => {
  const model = modelNamed(name)!;

  it('is checked in little memory', () => {
    const history = [...puts(put), ...answered('read', members)];
    expect(checkLinearizability(history, model, options)).toMatchObject({ verdict: 'linearizable' });
  });

  it.each([
    ['misses one', members.filter((member) => member !== 777), /without 777, which had been added earlier$/, 4],
    ['has one too many', [...members, 'x'], /with "x", which had not been added$/, 2],
  ])('that %s is reported with that member', (_, returned, message, events) => {
    const history = [...puts(put), ...answered('read', returned)];
    const { violation, coreEvents } = checkLinearizability(history, model, options);
    expect(violation?.message).toMatch(message);
    expect(coreEvents).toHaveLength(events);
  });
});

describe('a queue of three thousand values', () => {
  const judge = (values: readonly unknown[]) =>
    checkLinearizability(
      [...puts('enqueue'), ...values.flatMap((value) => answered('dequeue', value))],
      modelNamed('queue')!,
      options,
    );

  it('is checked in little memory', () => {
    // Adjacent values were enqueued concurrently.
    expect(judge([...members, null]).verdict).toBe('linearizable');
  });

  it.each([
    [[0, 5], /returned 5 .*, while 1 was enqueued earlier and was still in the queue$/],
    [[0, 1, 0], /returned 0 .*, which had already been dequeued$/],
    [[0, 'x'], /returned "x" .*, which had not been enqueued$/],
    [[0, 1, null], /returned null .*, while 2 was still in the queue$/],
  ])('that returns %j is reported with the reason', (values, message) => {
    expect(judge(values).violation?.message).toMatch(message);
  });
});
