// @ts-check
// The records in test/released/VERSION. What several releases have in common is stored only by the first of them:
//
//     files/          the user's files that are new or have changed
//     commands.json   the command lines, and in `unchangedFiles` the release that stores each of the other files
//     gallery.json    for each bundled scenario, its text and trace hashes, or the release that stores them
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

/**
 * @typedef {object} RecordedScenario
 * @property {string} text
 * @property {Readonly<Record<string, string>>} hashes the trace hash of seed 1 by variant, which is '' if there is none
 */

/** @typedef {Readonly<Record<string, string>>} Origins for each name, the release that stores it */

export class ReleaseRecords {
  /** @param {string} directory */
  constructor(directory) {
    this.directory = directory;
  }

  /** Returns the recorded versions, oldest first. */
  releases() {
    const names = readdirSync(this.directory).filter((name) => existsSync(join(this.directory, name, 'gallery.json')));
    return names.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  }

  /**
   * Returns the path of each of a release's files, by name.
   * @param {string} release
   * @returns {ReadonlyMap<string, string>}
   */
  filesOf(release) {
    const { unchangedFiles: unchanged = {} } = this.#read(release, 'commands.json');
    const names = [...this.#storedNames(release), ...Object.keys(unchanged)].sort();
    return new Map(names.map((name) => [name, this.#pathOf(unchanged[name] ?? release, name)]));
  }

  /**
   * Returns the bundled scenarios of a release, by file.
   * @param {string} release
   * @returns {Readonly<Record<string, RecordedScenario>>}
   */
  galleryOf(release) {
    const galleries = this.#galleries();
    const entries = Object.entries(galleries[release]);
    return Object.fromEntries(entries.map(([file, entry]) => [file, isOrigin(entry) ? galleries[entry][file] : entry]));
  }

  /**
   * Finds what a release stores although an earlier one stores it too.
   * @param {string} release
   * @returns {{ readonly files: Origins, readonly scenarios: Origins }}
   */
  copiesIn(release) {
    const galleries = this.#galleries();
    const scenarios = Object.keys(galleries[release]).filter((file) => !isOrigin(galleries[release][file]));
    return {
      files: this.#originsOf(release, this.#storedNames(release), (each, name) => contentAt(this.#pathOf(each, name))),
      scenarios: this.#originsOf(release, scenarios, (each, file) => galleries[each][file]),
    };
  }

  /**
   * Replaces each copy in a release with the name of the release that has the original.
   * @param {string} release
   */
  removeCopies(release) {
    const { files, scenarios } = this.copiesIn(release);
    const commands = this.#read(release, 'commands.json');
    this.write(release, 'commands.json', { ...commands, unchangedFiles: { ...commands.unchangedFiles, ...files } });
    this.write(release, 'gallery.json', { ...this.#read(release, 'gallery.json'), ...scenarios });
    for (const name of Object.keys(files)) rmSync(this.#pathOf(release, name));
  }

  /**
   * @param {string} release
   * @param {string} name
   * @param {object} value
   */
  write(release, name, value) {
    writeFileSync(join(this.directory, release, name), `${JSON.stringify(value, null, 2)}\n`);
  }

  /**
   * @param {string} release
   * @param {readonly string[]} names
   * @param {(release: string, name: string) => unknown} contentOf
   * @returns {Origins}
   */
  #originsOf(release, names, contentOf) {
    const releases = this.releases();
    const origins = names.map((name) => {
      const content = contentOf(release, name);
      return [name, releases.find((each) => isDeepStrictEqual(contentOf(each, name), content))];
    });
    return Object.fromEntries(origins.filter(([, origin]) => origin !== release));
  }

  #galleries() {
    return Object.fromEntries(this.releases().map((release) => [release, this.#read(release, 'gallery.json')]));
  }

  /** @param {string} release */
  #storedNames(release) {
    return readdirSync(join(this.directory, release, 'files'));
  }

  /**
   * @param {string} release
   * @param {string} name
   */
  #pathOf(release, name) {
    return join(this.directory, release, 'files', name);
  }

  /**
   * @param {string} release
   * @param {string} name
   */
  #read(release, name) {
    return JSON.parse(readFileSync(join(this.directory, release, name), 'utf8'));
  }
}

/** @param {RecordedScenario | string} entry */
function isOrigin(entry) {
  return typeof entry === 'string';
}

/** @param {string} path */
function contentAt(path) {
  return existsSync(path) ? readFileSync(path, 'utf8') : null;
}
