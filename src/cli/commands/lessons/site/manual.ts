import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Marked } from 'marked';
import { packageRoot } from '../../../../io/package-root.ts';
import type { Example } from '../../../../report/page/shelf.ts';
import { escaped, staticPage } from './static-page.ts';

const pageOf = (path: string) => path.replace(/\.md$/, '.html');

/** Converts splitbrain's own documentation to HTML. Returns each page by its path in the site. */
export function manualPages(examples: readonly Example[]): ReadonlyMap<string, string> {
  const docs = readdirSync(join(packageRoot(), 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => posix.join('docs', path.replaceAll('\\', '/')));
  const documents = ['README.md', 'CHANGELOG.md', ...docs];
  /** Returns null if the target is not part of the site. */
  const addressOf = (href: string, from: string) => {
    if (/^(https?:|#)/.test(href)) return href;
    const [path = '', heading] = href.split('#');
    const target = posix.join(posix.dirname(from), path);
    const up = '../'.repeat(from.split('/').length - 1);
    if (documents.includes(target)) return `${up}${pageOf(target)}${heading === undefined ? '' : `#${heading}`}`;
    const example = examples.find(({ file }) => file === target);
    return example === undefined ? null : `${up}playground.html#scenario=${example.name}`;
  };
  return new Map(documents.map((path) => [pageOf(path), converted(path, (href) => addressOf(href, path))]));
}

function converted(path: string, addressOf: (href: string) => string | null): string {
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        // Generate the same anchors as GitHub does, so that existing links work.
        const anchor = text
          .toLowerCase()
          .replace(/[^\p{L}\p{N} -]/gu, '')
          .replaceAll(' ', '-');
        return `<h${depth} id="${anchor}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const address = addressOf(href);
        const text = this.parser.parseInline(tokens);
        return address === null ? text : `<a href="${escaped(address)}">${text}</a>`;
      },
      // Images are inlined, so that a saved page is complete.
      image({ href, text }) {
        if (!/^[^:]+\.png$/.test(href)) return escaped(text);
        const picture = readFileSync(join(packageRoot(), posix.dirname(path), href));
        return `<img alt="${escaped(text)}" src="data:image/png;base64,${picture.toString('base64')}">`;
      },
    },
  });
  const text = readFileSync(join(packageRoot(), path), 'utf8');
  // A wide table scrolls instead of the whole page.
  const body = marked
    .parse(text, { async: false })
    .replaceAll('<table>', '<div class="table"><table>')
    .replaceAll('</table>', '</table></div>');
  return staticPage(pageOf(path), /^# (.*)$/m.exec(text)?.[1] ?? path, body);
}
