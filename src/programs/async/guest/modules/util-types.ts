type Test = (value: unknown) => boolean;

const tagOf = (value: unknown) =>
  Object(value) === value ? Object.prototype.toString.call(value).slice('[object '.length, -1) : '';
const tagged =
  (pattern: RegExp): Test =>
  (value) =>
    pattern.test(tagOf(value));

const BY_TAG =
  'ArrayBuffer SharedArrayBuffer DataView Date RegExp Map Set WeakMap WeakSet Promise Int8Array Int16Array Int32Array ' +
  'Uint8Array Uint8ClampedArray Uint16Array Uint32Array Float16Array Float32Array Float64Array BigInt64Array BigUint64Array';
const BOXED = ['Number', 'String', 'Boolean', 'BigInt', 'Symbol'];

/** An implementation of `util.types` that infers an object's type from its tag. */
export const types: Readonly<Record<string, Test>> = {
  ...Object.fromEntries(BY_TAG.split(' ').map((tag) => [`is${tag}`, (value: unknown) => tagOf(value) === tag])),
  ...Object.fromEntries(BOXED.map((tag) => [`is${tag}Object`, (value: unknown) => tagOf(value) === tag])),
  isBoxedPrimitive: (value) => BOXED.includes(tagOf(value)),
  isAnyArrayBuffer: tagged(/^(Shared)?ArrayBuffer$/),
  isArrayBufferView: ArrayBuffer.isView,
  isTypedArray: (value) => ArrayBuffer.isView(value) && !(value instanceof DataView),
  isArgumentsObject: tagged(/^Arguments$/),
  isAsyncFunction: tagged(/^AsyncFunction$/),
  isGeneratorFunction: tagged(/^GeneratorFunction$/),
  isGeneratorObject: tagged(/^Generator$/),
  isMapIterator: tagged(/^Map Iterator$/),
  isSetIterator: tagged(/^Set Iterator$/),
  isModuleNamespaceObject: tagged(/^Module$/),
  isNativeError: (value) => tagOf(value) === 'Error' || (value instanceof Error && Symbol.toStringTag in value),
  // The language cannot detect a proxy. Packages use this test only to choose between equivalent code paths.
  isProxy: () => false,
  isExternal: () => false,
  isKeyObject: tagged(/^KeyObject$/),
  isCryptoKey: () => false,
};
