/**
 * The built-in modules that programs can use, each as a CommonJS expression. The expressions are resolved from
 * dist/async/. They may require npm polyfills and the compiled files of src/hosts/async/guest/modules/.
 */
const simulated: Readonly<Record<string, string>> = {
  assert: "require('assert/build/assert.js')",
  'assert/strict': "require('assert').strict",
  buffer: 'Object.assign({ atob, btoa }, __system.buffer)',
  console: 'console',
  crypto: "require('./crypto.js').default",
  dgram: "require('./dgram.js').default",
  diagnostics_channel: "require('./diagnostics_channel.js').default",
  events: "require('./events.js').default",
  net: "require('./net.js').default",
  os: "require('./os.js').default",
  path: "require('path-browserify')",
  'path/posix': "require('path')",
  perf_hooks: '{ performance }',
  process: 'process',
  stream: "require('readable-stream/lib/stream.js')",
  'stream/promises': "require('stream').promises",
  string_decoder: "require('string_decoder/lib/string_decoder.js')",
  timers: '{ setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate }',
  'timers/promises': "require('./timers-promises.js').default",
  tty: '{ isatty: () => false }',
  url: "require('./url.js').default",
  util: "require('./util.js').default",
};

/** Returns the code of a module that is a built-in, a native addon, or replaced by null. */
export function moduleCode(id: string): string {
  const name = id.replace(/^node:/, '');
  const quoted = JSON.stringify(id);
  if (name === id || !Object.hasOwn(simulated, name)) return `module.exports = __system.missing(${quoted}, ${quoted});`;
  // Importing the `process` or `console` module must return the same object as the global variable of that name.
  if (name === simulated[name]) return `module.exports = ${name};`;
  return `module.exports = __system.complete(${simulated[name]}, ${quoted}, ${JSON.stringify(functionsOf(id))}, ${quoted});`;
}

/**
 * Returns the functions that the real module exports. A call to one that is not simulated must be reported as
 * unsupported, not as a bug in the program.
 */
function functionsOf(id: string): readonly string[] {
  const members = Object.entries(Object.getOwnPropertyDescriptors(process.getBuiltinModule(id)));
  return members
    .filter(([, { value, enumerable, get }]) => enumerable && (typeof value === 'function' || get !== undefined))
    .map(([name]) => name);
}
