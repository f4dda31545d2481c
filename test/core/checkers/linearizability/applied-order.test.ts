import { describe, expect, it } from 'vitest';
import { AppliedOrderProof } from '../../../../src/core/checkers/linearizability/applied-order.ts';
import { checkLinearizability } from '../../../../src/core/checkers/linearizability/index.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { models } from '../../../../src/core/models/registry.ts';
import { type HistoryEvent, SEQUENCES } from '../../../../src/core/workloads/history.ts';
import { history as eventsOf } from '../conditions/text.ts';
import { draws, generateHistory, type Random, randomOf } from './generate.ts';
import { mutations } from './mutate.ts';

/** Picks a random point within each operation's interval and returns the operations in that order. */
function someOrder(history: readonly HistoryEvent[], random: Random, omits = (_f: string) => false): number[] {
  const calls = new Map<number, number>();
  const places: { readonly command: number; readonly at: number }[] = [];
  for (const [index, { process, type, f }] of history.entries()) {
    if (type !== 'invoke') continue;
    const sequence = (calls.get(process) ?? 0) + 1;
    calls.set(process, sequence);
    if (omits(f)) continue;
    const end = history.findIndex((event, later) => later > index && event.process === process);
    const last = end === -1 ? history.length : end;
    places.push({ command: process * SEQUENCES + sequence, at: index + random() * (last - index) });
  }
  return places.sort((one, other) => one.at - other.at).map(({ command }) => command);
}

const asColumn = (order: readonly number[]) => ({ length: order.length, at: (index: number) => order[index]! });

const explains: AppliedOrderProof['explains'] = (...given) => new AppliedOrderProof().explains(...given);

describe.each(models.map((model) => [model.name, model] as const))('an order of %s commands', (_, model: Model) => {
  it('is accepted only for histories that the search also finds linearizable', () => {
    let explained = 0;
    let refuted = 0;
    for (let seed = 0; seed < 400; seed += 1) {
      const random = randomOf(seed);
      const options = { clients: 2 + (seed % 2), operations: 6, keys: 2, draw: draws[model.name]!, crash: 0.05 };
      const history = mutations[seed % mutations.length]!(generateHistory(model, options, random), random);
      const refusals = model.mayAbort ? 'dropped' : 'observed';
      const isLinearizable = checkLinearizability(history, model, { refusals }).verdict === 'linearizable';
      const orders = Array.from({ length: 6 }, (_, index) =>
        asColumn(someOrder(history, random, (f) => index % 2 === 1 && model.operations[f]!.readOnly)),
      );
      const isExplained = orders.some((order) => explains(order, history, model));
      if (isExplained) expect(isLinearizable, `seed ${seed}`).toBe(true);
      if (isExplained) explained += 1;
      if (!isLinearizable) refuted += 1;
    }
    expect(explained).toBeGreaterThan(50);
    expect(refuted).toBeGreaterThan(10);
  });

  it('gives the same answer for a growing history as a new proof does', () => {
    for (let seed = 0; seed < 100; seed += 1) {
      const random = randomOf(seed);
      const options = { clients: 2, operations: 6, keys: 2, draw: draws[model.name]!, crash: 0.05 };
      const whole = mutations[seed % mutations.length]!(generateHistory(model, options, random), random);
      const proof = new AppliedOrderProof();
      const history: HistoryEvent[] = [];
      for (const event of whole) {
        history.push(event);
        const byInvocation = asColumn(someOrder(history, () => 0));
        const isExplained = proof.explains(byInvocation, history, model, true);
        expect(isExplained, `seed ${seed}`).toBe(explains(byInvocation, history, model));
      }
    }
  });
});

describe('an order of commands', () => {
  const event = (process: number, type: HistoryEvent['type'], f: string, value: unknown): HistoryEvent => {
    return { process, type, f, key: 'x', value, timeUs: 0 };
  };
  const register = models.find(({ name }) => name === 'register')!;
  const written = [event(1, 'invoke', 'write', 5), event(1, 'ok', 'write', null)];
  const read = [event(2, 'invoke', 'read', null), event(2, 'ok', 'read', 5)];
  const [write, look] = [1 * SEQUENCES + 1, 2 * SEQUENCES + 1];

  it('must contain every completed update and respect real-time order', () => {
    const history = [...written, ...read];
    expect(explains(asColumn([write, look]), history, register)).toBe(true);
    expect(explains(asColumn([look]), history, register)).toBe(false);
    expect(explains(asColumn([look, write]), history, register)).toBe(false);
    const later = [...read, ...written];
    expect(explains(asColumn([write, look]), later, register)).toBe(false);
  });

  /** Each process has one operation. */
  const proves = (processes: readonly number[], text: string) =>
    explains(asColumn(processes.map((process) => process * SEQUENCES + 1)), eventsOf(text), register);

  it('may contain an operation whose outcome is unknown', () => {
    const text = '0(write:1 0)write 1(write:2 1?write 2(read 2)read:2';
    expect(proves([0, 1, 2], text)).toBe(true);
    expect(proves([0, 2], text)).toBe(false);
  });

  it('may contain retries and foreign commands, which have no effect', () => {
    const writes = '0(write:1 1(write:2 0)write 1)write';
    expect(proves([0, 9, 1, 0, 2], `${writes} 2(read 2)read:2`)).toBe(true);
    expect(proves([0, 9, 1, 0, 2], `${writes} 2(read 2)read:1`)).toBe(false);
  });

  it.each([
    [2, true],
    [1, false],
  ])('ignores a retry that follows an earlier proof (a read of %i: %s)', (value, isProven) => {
    const [first, second, third] = [1, SEQUENCES + 1, 2 * SEQUENCES + 1];
    const proof = new AppliedOrderProof();
    const history = eventsOf('0(write:1 0)write 1(write:2 1)write');
    proof.explains(asColumn([first, second]), history, register);
    history.push(...eventsOf(`2(read 2)read:${value}`));
    expect(proof.explains(asColumn([first, second, first, third]), history, register, true)).toBe(isProven);
  });

  it.each([
    [2, true],
    [1, false],
  ])('checks a read that bypasses the log after an earlier proof (a read of %i: %s)', (value, isProven) => {
    const order = asColumn([1, SEQUENCES + 1]);
    const proof = new AppliedOrderProof();
    const history = eventsOf('0(write:1 0)write 1(write:2 1)write');
    proof.explains(order, history, register);
    history.push(...eventsOf(`2(read 2)read:${value}`));
    expect(proof.explains(order, history, register, true)).toBe(isProven);
  });

  it('must agree on which operations were refused', () => {
    expect(proves([0], '0(cas:[1,2] 0!cas')).toBe(true);
    expect(proves([0], '0(cas:[1,2] 0)cas')).toBe(false);
    expect(proves([0], '0(cas:[null,2] 0!cas')).toBe(false);
  });

  it('keeps a state for each key', () => {
    expect(proves([0, 1], '0(write:1 0)write 1(read@y 1)read@y')).toBe(true);
    expect(proves([0, 1], '0(write:1 0)write 1(read@y 1)read:1@y')).toBe(false);
  });

  it('has an omitted read placed after all operations that precede it', () => {
    const writes = '9(write:9 9?write 0(write:1 0)write 1(write:2 1)write 2(write:1 2)write';
    expect(proves([0, 1, 2], `${writes} 3(read 3)read:1`)).toBe(true);
    expect(proves([0, 1, 2], `${writes} 3(read 3)read:2`)).toBe(false);
  });

  it('may omit reads, which must then fit in between the updates', () => {
    const during = (...values: readonly unknown[]) => [
      written[0]!,
      ...values.flatMap((value) => [read[0]!, event(2, 'ok', 'read', value)]),
      written[1]!,
    ];
    expect(explains(asColumn([write]), during(null, null, 5, 5), register)).toBe(true);
    expect(explains(asColumn([write]), during(null, 5, null), register)).toBe(false);
    expect(explains(asColumn([write]), [...written, read[0]!, event(2, 'ok', 'read', null)], register)).toBe(false);
  });
});
