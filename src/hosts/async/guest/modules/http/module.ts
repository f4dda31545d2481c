/** Returns `node:http` with its tables, and with any changes by the program. It is complete only after loading. */
export function httpModule(): typeof import('node:http') {
  return require('node:http');
}
