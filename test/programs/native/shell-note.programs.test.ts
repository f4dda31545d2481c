import { expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { isSupported, scenario } from './scenarios.ts';

it.runIf(isSupported)('names the syntax that makes sh interpret a word', async () => {
  const { text } = await library.run(scenario({ a: 'true List<String> x' }), { jobs: 1, seed: 1 });
  expect(text).toMatch(/sh interprets List<String>, because '>' makes the command run in a\s+shell/);
});
