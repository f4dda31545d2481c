import { isDeepStrictEqual } from './deep-equal.js';

const util = require('util/util.js');

// The polyfill predates this registered symbol, which timers and packages use to provide their own promise-based
// variants.
const custom = Symbol.for('nodejs.util.promisify.custom');
const wrap = util.promisify;
const promisify = (original: { readonly [custom]?: unknown }) => original?.[custom] ?? wrap(original);

export default Object.assign(util, {
  TextEncoder,
  TextDecoder,
  isDeepStrictEqual,
  promisify: Object.assign(promisify, { custom }),
});
