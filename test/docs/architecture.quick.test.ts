import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..');
const page = readFileSync(join(root, 'docs/internals/architecture.md'), 'utf8');
const readingPath = page.slice(page.indexOf('## A reading path'), page.indexOf('## Determinism'));

const quotedIn = (text: string) => [...text.matchAll(/`([^`]+)`/g)].map((match) => match[1]!);

it('the reading path names only files and folders that exist', () => {
  const paths = quotedIn(readingPath).filter((name) => /^[\w-]+\/([\w/-]+(\.ts|\/))?$/.test(name));
  expect(paths.length).toBeGreaterThan(20);
  expect(paths.filter((path) => !existsSync(join(root, 'src', path)))).toEqual([]);
});

it('each step of the reading path starts at names that its file defines', () => {
  const steps = [...readingPath.matchAll(/^\|\d+\|`(.+?)`\|(.+?)\|/gm)];
  expect(steps.length).toBeGreaterThanOrEqual(10);
  for (const [, file, names] of steps) {
    const source = readFileSync(join(root, 'src', file!), 'utf8');
    const isDefined = (name: string) =>
      new RegExp(`^(  (private )?\\*?|.*(function\\*?|class) )${name}[(< ]`, 'm').test(source);
    expect(
      quotedIn(names!).filter((name) => !isDefined(name)),
      file,
    ).toEqual([]);
  }
});
