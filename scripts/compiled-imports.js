// @ts-check
const SOURCE_IMPORT = /(?<=\b(?:from |import |import\(|declare module )['"])(\.[^'"]*)\.ts(?=['"])/g;

/**
 * Makes the imports of a compiled file name the other compiled files. The compilers leave `.ts` in place.
 * @param {string} code
 */
export function withCompiledImports(code) {
  return code.replace(SOURCE_IMPORT, '$1.js');
}
