import { isDeepEqual } from './deep-equal.ts';

const assert = require('assert/build/assert.js');

/** Replaces a deep comparison of the polyfill, which ignores the contents of URLs and the causes of errors. */
function comparison(operator: string, isStrict: boolean, mustBeEqual: boolean) {
  return function compare(actual: unknown, expected: unknown, message?: string | Error): void {
    if (isDeepEqual(actual, expected, isStrict) === mustBeEqual) return;
    throw message instanceof Error
      ? message
      : new assert.AssertionError({ actual, expected, message, operator, stackStartFn: compare });
  };
}

const strict = {
  deepStrictEqual: comparison('deepStrictEqual', true, true),
  notDeepStrictEqual: comparison('notDeepStrictEqual', true, false),
};
for (const owner of [assert, assert.strict]) delete owner.CallTracker;
Object.assign(assert.strict, strict, { deepEqual: strict.deepStrictEqual, notDeepEqual: strict.notDeepStrictEqual });

export default Object.assign(assert, strict, {
  deepEqual: comparison('deepEqual', false, true),
  notDeepEqual: comparison('notDeepEqual', false, false),
});
