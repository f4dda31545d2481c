import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import * as library from '../../src/api/index.ts';

const model = library.modelNamed('register')!;
const history = [
  { process: 0, type: 'invoke', f: 'write', key: 'x', value: 1, timeUs: 1 },
  { process: 0, type: 'ok', f: 'write', key: 'x', value: 1, timeUs: 2 },
  { process: 0, type: 'invoke', f: 'read', key: 'x', value: null, timeUs: 3 },
  { process: 0, type: 'ok', f: 'read', key: 'x', value: 2, timeUs: 4 },
] as const;
const file = 'scenarios/raft/leader-crash.yaml';
const input = { file, text: readFileSync(file, 'utf8'), registry: library.defaultRegistry() };
const [scenario] = library.loadScenarios(input).scenarios;

type Called = (...args: readonly unknown[]) => unknown;
/** Functions that validate their arguments differently, and one that takes none. */
const others = ['defineProtocol', 'defineAsync', 'emptyState'];
const functions = Object.entries(library).filter(
  ([name, value]) => typeof value === 'function' && !/^class\b/.test(String(value)) && !others.includes(name),
) as readonly (readonly [string, Called])[];

describe('library functions', () => {
  it('reject arguments in the wrong order', () => {
    expect(library.checkLinearizability(history, model).verdict).toBe('not-linearizable');
    expect(() => (library.checkLinearizability as Called)(model, history)).toThrow(
      "checkLinearizability(history, model, options): 'history' is an object (Object); expected a history: a list of events, " +
        "such as { process: 0, type: 'invoke', f: 'read', key: 'x', … }. This value would be valid as 'model'; check the order of the arguments",
    );
    expect(() => (library.runSeed as Called)(1, scenario)).toThrow("'scenario' is 1; expected a scenario");
  });

  it.each(functions)('%s says what it expected', (name, call) => {
    const wrong = name === 'defaultRegistry' ? 'raft' : Symbol('wrong');
    expect(() => call(wrong, wrong, wrong)).toThrow(new RegExp(`^${name}\\(.*\\): '\\w+' is .*; expected `));
  });

  it('accept valid arguments', () => {
    expect(functions.length).toBeGreaterThan(25);
    expect(library.majorityOf(5)).toBe(3);
    expect(library.largestReachedBy(2, [1, 2, 3])).toBe(2);
    expect(library.normal({ mean: 5, sd: 1 }).mean).toBe(5);
    const { result } = library.runSeed(scenario!, 1);
    expect((library.runSeed as Called)(scenario, '1')).toMatchObject({ result: { hash: result.hash } });
    const state = library.emptyState();
    const request = {
      type: 'Request',
      session: 1,
      sequence: 1,
      operation: { f: 'write', key: 'x', value: 1 },
    } as const;
    library.applyCommand(model, state, request);
    expect(library.earlierResult(library.fromJson(library.toJson(state)), request)).toEqual({
      outcome: 'ok',
      value: null,
    });
  });

  it('classes validate their arguments too', () => {
    expect(() => Reflect.construct(library.Sweep, [{}, scenario])).toThrow('expected a scenario');
    expect(() => Reflect.construct(library.TransactionLog, [history])).toThrow(
      'expected one of list-append, rw-register',
    );
  });
});
