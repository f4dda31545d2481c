import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { checkHistory } from '../../src/features/check/node/index.js';
import { UsageError } from '../../src/options/usage-error.js';
import { sized } from '../size.js';
import { formats, misread, understood, withExtraFields } from './histories/spellings.js';
import { anyTwins, type Operation } from './histories/twins.js';

const directory = mkdtempSync(join(tmpdir(), 'splitbrain-histories-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns the verdict, and the text of the warnings or of the refusal. */
async function check(text: string): Promise<{ readonly verdict: string; readonly messages: string }> {
  const file = join(directory, 'history');
  writeFileSync(file, text);
  try {
    const { verdict, histories } = await checkHistory(file);
    const warnings = (histories[0]!.details.warnings ?? []) as readonly { readonly message: string }[];
    return { verdict, messages: warnings.map(({ message }) => message).join('\n') };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { verdict: 'refused', messages: error.text };
  }
}

async function forAllTwins(
  test: (history: readonly Operation[], cleanVerdict: string) => Promise<void>,
): Promise<void> {
  const property = fc.asyncProperty(anyTwins, async ({ correct, faulty }) => {
    await test(correct, 'pass');
    for (const history of faulty) await test(history, 'fail');
  });
  await fc.assert(property, { seed: 1, numRuns: sized(2, 40) });
}

describe.each(Object.entries(formats))('a history in %s', (_format, write) => {
  it.each(Object.entries(understood))('gets the verdict of its clean twin: %s', (_name, log) =>
    forAllTwins(async (history, verdict) => {
      const text = write(log(history));
      expect(await check(text), text).toMatchObject(verdict === 'pass' ? { verdict, messages: '' } : { verdict });
    }),
  );

  it.each(Object.entries(withExtraFields))('gets that verdict, and names the extra fields: %s', (names, log) =>
    forAllTwins(async (history, verdict) => {
      const text = write(log(history));
      expect(await check(text), text).toEqual({ verdict, messages: expect.stringContaining(`fields: ${names}.`) });
    }),
  );

  it.each(Object.entries(misread))('gets that verdict, or a message names the cause: %s', (_name, [cause, log]) =>
    forAllTwins(async (history, cleanVerdict) => {
      const text = write(log(history));
      const { verdict, messages } = await check(text);
      if (verdict !== cleanVerdict) expect(messages, text).toContain(cause);
    }),
  );
});
