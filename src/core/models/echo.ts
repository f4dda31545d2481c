import type { Model } from './model.ts';
import { builtIn } from './origin.ts';

export const echoModel: Model = builtIn({
  name: 'echo',
  about: 'Returns the value that it is given.',
  initial: null,
  operations: { echo: { about: 'returns its value', readOnly: true } },
  perKey: false,
  apply: (state, { value }) => ({ state, ok: true, value: value as string }),
});
