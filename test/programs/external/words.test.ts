import { describe, expect, it } from 'vitest';
import { workloads } from '../../../src/core/workloads/registry.ts';
import { startsNone } from '../../../src/programs/external/child.ts';
import { programs } from '../../../src/programs/external/index.ts';
import { Language } from '../../../src/programs/external/words.ts';

const served = workloads.filter(({ name }) => programs(startsNone).workloads.includes(name));

describe.each(served.map((workload) => [workload.name, workload] as const))('the words of %s', (_name, workload) => {
  const { model, mix } = workload;
  const language = new Language(model);

  it.each(Object.keys(mix))('say %s so that it is understood', (f) => {
    const known = model.name === 'kafka' ? { x1: 3 } : 4;
    const key = model.perKey ? 'x1' : '';
    const operation = workload.draw(f, key, { unique: 7, known, client: 'c1', keys: 2, chance: 0.4 });
    expect(operation.f).toBe(f);
    expect(language.operationOf(language.requestFor(operation))).toEqual(operation);
    const { value } = model.apply(model.initial, operation);
    expect(language.valueOf(f, language.answerFor(f, value))).toEqual(value);
  });
});

it('are those of Maelstrom', () => {
  const model = served.find(({ name }) => name === 'kafka')!.model;
  const language = new Language(model);
  const send = { f: 'send', key: '', value: ['x1', 5] };
  expect(language.requestFor(send)).toEqual({ type: 'send', key: 'x1', msg: 5 });
  expect(language.answerFor('send', 3)).toEqual({ type: 'send_ok', offset: 3 });
  expect(language.operationOf({ type: 'read' })).toBeNull();
});
