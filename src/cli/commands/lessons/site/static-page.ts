import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../../io/package-root.ts';

export const escaped = (text: string) => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/**
 * Returns a page of the site that has no scripts.
 *
 * @param path the page's path in the site
 * @param body HTML
 */
export function staticPage(path: string, title: string, body: string): string {
  const up = '../'.repeat(path.split('/').length - 1);
  const style = readFileSync(join(packageRoot(), 'dist/web/site.css'), 'utf8');
  const policy = [
    `default-src 'none'`,
    `style-src 'sha256-${createHash('sha256').update(style).digest('base64')}'`,
    'img-src data:',
    `base-uri 'none'`,
    `form-action 'none'`,
  ].join('; ');
  return `<!doctype html>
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
${body}
</main>
</body>
</html>
`;
}
