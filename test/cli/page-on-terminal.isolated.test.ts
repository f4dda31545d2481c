import { expect, it, onTestFinished } from 'vitest';
import { parseReporters } from '../../src/cli/output/reporters.ts';

it('an HTML report goes to a file or a pipe, but to a terminal only if the user names standard output', () => {
  const { isTTY } = process.stdout;
  onTestFinished(() => {
    process.stdout.isTTY = isTTY;
  });
  process.stdout.isTTY = true;
  expect(() => parseReporters(['html'])).toThrow('needs a file');
  for (const flag of ['html=a.html', 'html=-', 'json']) expect(() => parseReporters([flag])).not.toThrow();
  process.stdout.isTTY = false;
  expect(() => parseReporters(['html'])).not.toThrow();
});
