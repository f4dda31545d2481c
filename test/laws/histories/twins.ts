import * as fc from 'fast-check';

export interface Operation {
  readonly client: number;
  readonly op: 'write' | 'read';
  readonly key: string;
  readonly value: number | null;
  readonly start: number;
  readonly end: number;
  readonly status: 'ok' | 'fail';
}

type Step = Omit<Operation, 'start' | 'end'>;

/** Every history ends with these writes and a read of x. */
const ENDING: readonly Step[] = [
  { client: 1, op: 'write', key: 'x', value: 101, status: 'ok' },
  { client: 0, op: 'read', key: 'x', value: 101, status: 'ok' },
  { client: 2, op: 'write', key: 'x', value: 102, status: 'ok' },
  { client: 2, op: 'write', key: 'x', value: 103, status: 'fail' },
  { client: 2, op: 'write', key: 'y', value: 104, status: 'ok' },
];
const RIGHT_RESULT = 102;
const WRONG_RESULTS = { stale: 101, failed: 103, otherKey: 104, neverWritten: 777, lost: null };

const anyStep = fc.record({ client: fc.nat(2), op: fc.constantFrom('write', 'read'), key: fc.constantFrom('x', 'y') });

/** A correct history of two registers, and the faulty twins that differ from it in the result of the last read. */
export const anyTwins = fc.tuple(fc.array(anyStep, { maxLength: 5 }), fc.nat(2)).map(([drawn, reader]) => {
  const stored = new Map<string, number>();
  const steps = drawn.map((step, index): Step => {
    if (step.op === 'write') stored.set(step.key, index + 1);
    return { ...step, value: stored.get(step.key) ?? null, status: 'ok' };
  });
  const endingIn = (value: number | null): readonly Operation[] => {
    const all: readonly Step[] = [...steps, ...ENDING, { client: reader, op: 'read', key: 'x', value, status: 'ok' }];
    return all.map((step, index) => ({ ...step, start: 2 * index + 1, end: 2 * index + 2 }));
  };
  return { correct: endingIn(RIGHT_RESULT), faulty: Object.values(WRONG_RESULTS).map(endingIn) };
});
