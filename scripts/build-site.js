// `npm run site` builds site/, a static site with the lessons, playground and docs. Each page is self-contained and
// also works offline.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { Marked } from 'marked';
import { parse } from 'yaml';
import { pageFrom } from './build-page.js';

const root = fileURLToPath(new URL('..', import.meta.url));
const site = process.argv[2] ?? join(root, 'site');
const read = (path) => readFileSync(join(root, path), 'utf8');
const below = (directory, ending) =>
  readdirSync(join(root, directory), { recursive: true })
    .map((path) => posix.join(directory, path.replaceAll('\\', '/')))
    .filter((path) => path.endsWith(ending))
    .sort();

/** The paths of the bundled scenarios. */
const scenarios = below('scenarios', '.yaml');
const nameOf = (path) => path.replace(/^scenarios\/|\.yaml$/g, '');

/** Maps each Markdown file to its HTML page. */
const documents = new Map(
  ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', ...below('docs', '.md')].map((path) => [
    path,
    path.replace(/\.md$/, '.html'),
  ]),
);

const style = read('web/site/style.css');
const policy = [
  `default-src 'none'`,
  `style-src 'sha256-${createHash('sha256').update(style).digest('base64')}'`,
  'img-src data:',
  `base-uri 'none'`,
  `form-action 'none'`,
].join('; ');
const escaped = (text) => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** Writes a static page without scripts. Images are inlined, so that a saved page is complete. */
function writePage(path, title, body) {
  const up = '../'.repeat(path.split('/').length - 1);
  const pictured = body.replace(/src="([^":]+\.png)"/g, (_, source) => {
    const picture = readFileSync(join(root, posix.join(posix.dirname(path), source)));
    return `src="data:image/png;base64,${picture.toString('base64')}"`;
  });
  const file = join(site, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(
    file,
    `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escaped(title)}</title>
<style>${style}</style>
</head>
<body>
<nav><a href="${up}index.html"><strong>splitbrain</strong></a> <a href="${up}lessons.html">Lessons</a> <a href="${up}playground.html">Playground</a> <a href="${up}docs/README.html">Documentation</a></nav>
<main>
${pictured}
</main>
</body>
</html>
`,
  );
}

/** Maps a link in a document to its URL on the site, or to null if the target is not part of the site. */
function targetOf(href, from) {
  if (/^(https?:|#)/.test(href)) return href;
  const [path, heading] = href.split('#');
  const target = posix.join(posix.dirname(from), path);
  const up = '../'.repeat(from.split('/').length - 1);
  if (documents.has(target)) return `${up}${documents.get(target)}${heading === undefined ? '' : `#${heading}`}`;
  if (scenarios.includes(target)) return `${up}playground.html#scenario=${nameOf(target)}`;
  return target.startsWith('schema/') && existsSync(join(root, target)) ? `${up}${target}` : null;
}

function writeDocument(path) {
  // Generate the same heading anchors as GitHub, so that existing links work.
  const anchor = (text) =>
    text
      .toLowerCase()
      .replace(/[^\p{L}\p{N} -]/gu, '')
      .replaceAll(' ', '-');
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        return `<h${depth} id="${anchor(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const target = targetOf(href, path);
        const text = this.parser.parseInline(tokens);
        return target === null ? text : `<a href="${escaped(target)}">${text}</a>`;
      },
    },
  });
  const text = read(path);
  // Make a wide table scroll instead of the whole page.
  const body = marked
    .parse(text)
    .replaceAll('<table>', '<div class="table"><table>')
    .replaceAll('</table>', '</table></div>');
  writePage(documents.get(path), /^# (.*)$/m.exec(text)?.[1] ?? path, body);
}

rmSync(site, { recursive: true, force: true });
mkdirSync(site, { recursive: true });

writePage('index.html', 'splitbrain: watch distributed systems fail', read('web/site/start.html'));
for (const path of documents.keys()) writeDocument(path);
cpSync(join(root, 'schema'), join(site, 'schema'), { recursive: true });

const lessons = spawnSync(process.execPath, [
  join(root, 'bin/splitbrain.js'),
  'learn',
  '--html',
  '-o',
  join(site, 'lessons.html'),
]);
if (lessons.status !== 0) throw new Error(String(lessons.stderr));

const shelf = {
  schema: JSON.parse(read('schema/scenario.json')),
  examples: scenarios.map((path) => ({
    name: nameOf(path),
    about: String(parse(read(path)).about ?? ''),
    text: read(path),
  })),
};
// Browsers add style attributes to editable content.
const rules = [`style-src-attr 'unsafe-inline'`];
const playground = await pageFrom('web/playground/main.tsx', ['player', 'lesson', 'hands-on', 'playground'], rules);
const packed = gzipSync(JSON.stringify(shelf), { level: 9 }).toString('base64');
writeFileSync(join(site, 'playground.html'), playground.replace('{{opening}}', packed));

const files = readdirSync(site, { recursive: true }).length;
console.log(
  `Wrote ${relative(process.cwd(), site) || '.'}: ${files} files. Put the folder on any web server, or open index.html.`,
);
