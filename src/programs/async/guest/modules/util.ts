import { isDeepEqual } from './deep-equal.ts';
import { codedError, invalidType } from './errors.ts';
import { system } from './support.ts';
import { types } from './util-types.ts';

type Action = (...args: unknown[]) => unknown;

const PROMISIFY = Symbol.for('nodejs.util.promisify.custom');

/** Node's own formatter. It is loaded on first use, because every restart evaluates the modules again. */
const formatter = (): Record<string, Action> => require('node-inspect-extracted');
const formatting =
  (name: string): Action =>
  (...args) =>
    formatter()[name]!(...args);

const inspect = Object.assign(formatting('inspect'), { custom: Symbol.for('nodejs.util.inspect.custom') });
for (const name of ['colors', 'styles', 'defaultOptions'])
  Object.defineProperty(inspect, name, {
    get: () => Reflect.get(formatter().inspect!, name),
    set: (value) => Reflect.set(formatter().inspect!, name, value),
  });

function promisify(original: Action & { readonly [PROMISIFY]?: Action }): Action {
  if (typeof original !== 'function') throw invalidType('original', 'of type function');
  function promised(this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  }
  if (original[PROMISIFY] !== undefined) return original[PROMISIFY];
  Object.defineProperty(promised, PROMISIFY, { value: promised, configurable: true });
  return Object.defineProperties(promised, Object.getOwnPropertyDescriptors(original) as PropertyDescriptorMap);
}

function callbackify(original: (...args: unknown[]) => Promise<unknown>): Action {
  return function (this: unknown, ...args) {
    const done = (args.pop() as Action).bind(this);
    const falsy = (reason: unknown) =>
      Object.assign(codedError('ERR_FALSY_VALUE_REJECTION', 'Promise was rejected with falsy value'), { reason });
    original.apply(this, args).then(
      (value) => process.nextTick(done, null, value),
      (reason) => process.nextTick(done, reason || falsy(reason)),
    );
  };
}

function inherits(child: { prototype: object }, parent: { prototype: object }): void {
  if (parent?.prototype === undefined) throw invalidType('superCtor', 'of type function');
  Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}

const debuglog = () => Object.assign(() => {}, { enabled: false });

export default {
  TextEncoder,
  TextDecoder,
  types,
  inspect,
  format: formatting('format'),
  formatWithOptions: formatting('formatWithOptions'),
  stripVTControlCharacters: formatting('stripVTControlCharacters'),
  isDeepStrictEqual: (a: unknown, b: unknown, skipsPrototypes?: unknown) => isDeepEqual(a, b, true, !skipsPrototypes),
  promisify: Object.assign(promisify, { custom: PROMISIFY }),
  callbackify,
  inherits,
  debuglog,
  debug: debuglog,
  deprecate: (action: Action) => action,
  toUSVString: (text: unknown) => Buffer.from(String(text)).toString(),
  // The standard output is no terminal, so it has no colours.
  styleText: (_format: unknown, text: string, options?: { readonly validateStream?: boolean }) =>
    options?.validateStream === false ? system.unsupported('Colours in util.styleText') : text,
  markPromiseAsHandled: (promise: Promise<unknown>) => void promise.catch(() => {}),
  _extend: Object.assign,
  isArray: Array.isArray,
};
