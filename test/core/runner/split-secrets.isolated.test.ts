import { expect, it } from 'vitest';
import { addSecrets } from '../../../src/core/base/text/secrets.ts';
import { withoutSplitSecrets } from '../../../src/core/runner/recording/split-secrets.ts';
import type { TraceRow } from '../../../src/core/runner/run-result.ts';

addSecrets([{ name: 'DB_PASSWORD', value: 'w0Lf5Yu8' }]);

function summariesOf(...parts: readonly string[]): readonly string[] {
  const rows = parts.map((bytes, index) => {
    const message = { type: 'TcpData', summary: `data ${bytes}`, $from: 1, $seq: index + 1, data: { $bytes: bytes } };
    return { timeUs: index, kind: 'send', node: 'a', id: index, from: 'a', to: 'b', message } as TraceRow;
  });
  return withoutSplitSecrets(rows).map(({ message }) => (message as { summary: string }).summary);
}

it('the summary of a segment shows no short piece of a secret that the next segment completes', () => {
  expect(summariesOf('is w0Lf5Yu', '8 now')).toEqual(['data is *******', 'data 8 now']);
});

it('the same characters stay if the stream does not complete the secret', () => {
  expect(summariesOf('is w0Lf5Yu', '9 now')).toEqual(['data is w0Lf5Yu', 'data 9 now']);
});
