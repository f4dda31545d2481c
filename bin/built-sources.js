// Lets a checkout notice that its build is older than its sources. The list of sources is not published, so an
// installed package is never checked.
const { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const { dirname, join, sep } = require('node:path');

const LIST = '.builds/sources.json';

/** @typedef {[path: string, modifiedMs: number, digest: string]} Source */

/** @param {string} file */
function digestOf(file) {
  // Most starts compare only times, and so need not load this module.
  return require('node:crypto').createHash('sha1').update(readFileSync(file)).digest('base64');
}

/**
 * Reads the state of the sources, and returns a function that records that state as built.
 *
 * @param {string} root
 * @param {readonly string[]} paths the sources, relative to `root`
 */
function readSources(root, paths) {
  // A checkout that was built on Windows may also be run from Linux, for example in WSL.
  const sources = paths
    .map((path) => path.replaceAll(sep, '/'))
    .map((path) => [path, statSync(join(root, path)).mtimeMs, digestOf(join(root, path))]);
  return () => {
    const list = join(root, LIST);
    const unfinished = `${list}.${process.pid}`;
    mkdirSync(dirname(list), { recursive: true });
    writeFileSync(unfinished, JSON.stringify(sources));
    renameSync(unfinished, list);
  };
}

/**
 * Returns a source that has changed since the build, or null.
 *
 * @param {string} root
 */
function changedSource(root) {
  const list = join(root, LIST);
  if (!existsSync(list)) return null;
  /** @type {Source[]} */
  const sources = JSON.parse(readFileSync(list, 'utf8'));
  const changed = sources.find(([path, modifiedMs, digest]) => {
    const file = `${root}/${path}`;
    const found = statSync(file, { throwIfNoEntry: false });
    // Copying a checkout or switching branches changes the times of files that still have the same contents.
    return found === undefined || (found.mtimeMs !== modifiedMs && digestOf(file) !== digest);
  });
  return changed === undefined ? null : changed[0];
}

module.exports = { changedSource, readSources };
