import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { UsageError } from '../../src/core/options/usage-error.ts';
import { checkHistory } from '../../src/tools/check/node/index.ts';
import { sampled, sized } from '../size.ts';
import { formats, misread, understood, withExtraFields } from './histories/spellings.ts';
import { anyTwins, type Operation } from './histories/twins.ts';

const FORMATS = Object.keys(formats);

const directory = mkdtempSync(join(tmpdir(), 'splitbrain-histories-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns the verdict, and the text of the warnings and inconclusive results, or of the refusal. */
async function check(text: string): Promise<{ readonly verdict: string; readonly messages: string }> {
  const file = join(directory, 'history');
  writeFileSync(file, text);
  try {
    const { verdict, histories } = await checkHistory(file);
    const warnings = (histories[0]!.details.warnings ?? []) as readonly { readonly message: string }[];
    const undecided = histories[0]!.verdicts.filter((each) => each.verdict === 'inconclusive');
    const messages = [...warnings.map(({ message }) => message), ...undecided.map(({ detail }) => detail)];
    return { verdict, messages: messages.join('\n') };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { verdict: 'refused', messages: error.text };
  }
}

async function forAllTwins(
  test: (history: readonly Operation[], cleanVerdict: string) => Promise<void>,
): Promise<void> {
  const property = fc.property(anyTwins, async ({ correct, faulty }) => {
    await test(correct, 'pass');
    for (const history of faulty) await test(history, 'fail');
  });
  await fc.assert(property, { seed: 1, numRuns: sized(1, 40) });
}

describe.each(Object.entries(formats))('a history in %s', (format, write) => {
  /** The small size writes each spelling in one format. */
  const rowsOf = <Row>(table: Readonly<Record<string, Row>>) =>
    sampled(Object.entries(table), FORMATS.length, FORMATS.indexOf(format));

  it.each(rowsOf(understood))('gets the verdict of its clean twin: %s', (_name, log) =>
    forAllTwins(async (history, verdict) => {
      const text = write(log(history));
      expect(await check(text), text).toMatchObject(verdict === 'pass' ? { verdict, messages: '' } : { verdict });
    }),
  );

  it.each(rowsOf(withExtraFields))('gets that verdict, and names the extra fields: %s', (names, log) =>
    forAllTwins(async (history, verdict) => {
      const text = write(log(history));
      expect(await check(text), text).toEqual({ verdict, messages: expect.stringContaining(`fields: ${names}.`) });
    }),
  );

  it.each(rowsOf(misread))('gets that verdict, or a message names the cause: %s', (_name, [cause, log]) =>
    forAllTwins(async (history, cleanVerdict) => {
      const text = write(log(history));
      const { verdict, messages } = await check(text);
      if (verdict !== cleanVerdict) expect(messages, text).toContain(cause);
    }),
  );
});

describe('a field that is not the value', () => {
  const verdictOf = async (records: readonly Record<string, unknown>[]) =>
    (await check(formats.jsonl!(records))).verdict;
  const call = (process: number, f: string, fields: object) =>
    ['invoke', 'ok'].map((type) => ({ process, type, f, ...fields }));

  it.each([{ v: 0 }, { input: 'a' }])('does not name the holder of a lock: %j', async (fields) => {
    const releasedBy = (process: number) =>
      verdictOf([...call(0, 'acquire', fields), ...call(process, 'release', fields)]);
    expect([await releasedBy(0), await releasedBy(1)]).toEqual(['pass', 'fail']);
  });

  it.each([
    [{ value: null, result: 404 }, 'inconclusive'],
    [{ value: null, object: 'Client@1' }, 'pass'],
  ])('is not the result of a read: %j', async (fields, ofCorrect) => {
    const [read, write] = [call(0, 'read', fields), call(0, 'write', { value: 1 })];
    expect([await verdictOf([...read, ...write]), await verdictOf([...write, ...read])]).toEqual([ofCorrect, 'fail']);
  });

  it('does not turn a response without a value into one', async () => {
    const write = { client: 1, op: 'put', value: 1, start: 3, end: 4 };
    const readAt = (start: number) =>
      verdictOf([write, { client: 1, op: 'get', output: { revision: 3 }, start, end: start + 1 }]);
    expect([await readAt(1), await readAt(5)]).toEqual(['pass', 'fail']);
  });
});

it('a table of events may use any alias for its keys and values', () =>
  forAllTwins(async (history, verdict) => {
    const text = formats.csv!(understood.events!(history)).replace('key,value', 'object,args');
    expect(text).toContain('object,args');
    expect(await check(text), text).toEqual({ verdict, messages: '' });
  }));
