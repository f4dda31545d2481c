import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Folder, root } from './shell.ts';

/** A link, or a path in a message. Both files are relative to the root of the checkout or package. */
interface Reference {
  readonly from: string;
  readonly file: string;
  readonly anchor: string | undefined;
}

/** Dependencies, build output, hidden folders and what earlier releases have stored. */
const SKIPPED = /^(node_modules|dist|site|target|released|splitbrain-.*|\..*)$/;
const MARKDOWN = /\.md$/;
const SOURCE = /\.(tsx?|m?js|json|ya?ml|sh|py|go|rs|java|md)$/;

function filesIn(base: string, directory: string, pattern: RegExp): readonly string[] {
  return readdirSync(join(base, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return SKIPPED.test(entry.name) ? [] : filesIn(base, path, pattern);
    return pattern.test(path) ? [path] : [];
  });
}

function withoutCodeBlocks(path: string): string {
  return readFileSync(path, 'utf8').replace(/^(`{3,}).*?^\1$/gms, '');
}

/** The anchors that GitHub generates for headings. */
function anchorsOf(path: string): readonly string[] {
  return [...withoutCodeBlocks(path).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} -]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function linksIn(base: string, from: string): readonly Reference[] {
  const prose = withoutCodeBlocks(join(base, from)).replace(/`[^`\n]*`/g, '');
  return [...prose.matchAll(/\]\(([^):]+)\)/g)].map(([, link]) => {
    const [path, anchor] = link!.split('#');
    return { from, file: path === '' ? from : join(dirname(from), path!), anchor };
  });
}

/** The pages that a file names by their path from the root. The site has an HTML file for each page. */
function pagesNamedIn(from: string): readonly Reference[] {
  const paths = readFileSync(join(root, from), 'utf8').matchAll(
    /(?<![\w/-])(docs\/[\w/-]+)\.(?:md|html)(?:#([\w-]+))?/g,
  );
  return [...paths].map(([, page, anchor]) => ({ from, file: `${page}.md`, anchor }));
}

function isDead(base: string, { file, anchor }: Reference): boolean {
  const path = join(base, file);
  return !existsSync(path) || (anchor !== undefined && !anchorsOf(path).includes(anchor));
}

describe.each(['the checkout', 'the installed package'])('in %s', (place) => {
  let base = root;
  let folder: Folder | undefined;

  beforeAll(() => {
    if (place === 'the checkout') return;
    folder = new Folder();
    folder.run('npm install splitbrain');
    base = join(folder.path, 'node_modules', 'splitbrain');
  });

  afterAll(() => folder?.remove());

  it('every link leads to a file and a heading', () => {
    // The links of a lesson name events, which `learn check` verifies.
    const pages = filesIn(base, '.', MARKDOWN).filter((path) => !/^(lessons|test)\b/.test(path));
    const links = pages.flatMap((path) => linksIn(base, path));
    expect(links.length).toBeGreaterThan(500);
    expect(links.filter((link) => isDead(base, link))).toEqual([]);
  });

  it('every page that a message, a template or a comment names exists', () => {
    const directories = ['src', 'web', 'ci', 'clients', 'labs', 'lessons', 'scenarios', 'schema', 'systems'];
    const named = directories.flatMap((directory) => filesIn(root, directory, SOURCE)).flatMap(pagesNamedIn);
    expect(named.length).toBeGreaterThan(10);
    expect(named.filter((page) => isDead(base, page))).toEqual([]);
  });
});

it('the README links to the index, and the index to every page', () => {
  const index = join('docs', 'README.md');
  const targetsOf = (path: string) => linksIn(root, path).map(({ file }) => file);
  expect(targetsOf('README.md')).toContain(index);
  const listed = [index, ...targetsOf(index)];
  expect(filesIn(root, 'docs', MARKDOWN).filter((path) => !listed.includes(path))).toEqual([]);
});
