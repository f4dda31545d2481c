/**
 * Returns `node:http` with its tables, and with any changes by the program. Call this function only after that module
 * has loaded, because the module is incomplete until then.
 */
export function httpModule(): typeof import('node:http') {
  return require('node:http');
}
