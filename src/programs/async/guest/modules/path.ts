import { system } from './support.ts';

export default Object.assign(require('path-browserify'), {
  win32: system.missing('node:path.win32', 'node:path'),
  toNamespacedPath: (path: string) => path,
});
