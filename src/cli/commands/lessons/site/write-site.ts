import { existsSync, lstatSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { UsageError } from '../../../../core/options/usage-error.ts';
import { bundledPaths } from '../../../../io/bundled-paths.ts';
import { packageRoot } from '../../../../io/package-root.ts';
import { makeDirectory, writeFileAtomically } from '../../../../io/sink.ts';
import { playerPage } from '../../../../operations/load/player.ts';
import { pageOf } from '../../../../report/page/opening.ts';
import type { Example, Shelf } from '../../../../report/page/shelf.ts';
import { abstractOf, type Lesson } from '../../../../tools/lessons/lesson.ts';
import { filesOf, lessonFiles } from '../lesson-files.ts';
import { lessonsForPage } from '../lessons-for-page.ts';
import { examplesOf } from './examples.ts';
import { manualPages } from './manual.ts';
import { escaped, staticPage } from './static-page.ts';

/** Marks a page that a later run may replace. */
const SIGNATURE = '<meta name="generator" content="splitbrain learn --site">';

/** The first page of each main protocol, and its title. */
const INTRODUCTIONS = {
  'raft/intro': 'Raft',
  'paxos/intro': 'Paxos',
  'two-phase-commit/intro': 'Two-phase commit',
  'primary-backup/intro': 'Primary-backup',
  'heartbeat/intro': 'Heartbeats',
};

/** The contents of a site, and the path of its first page. */
export interface Site {
  readonly lessons: number;
  readonly scenarios: number;
  readonly index: string;
}

/**
 * Writes a static site with lessons, the playground and the manual. It deletes nothing, and replaces only its own pages.
 *
 * @param chosen lesson names, lesson files, scenario files and folders. If these include no lesson, the site uses the
 * bundled lessons, and likewise for scenarios.
 * @throws UsageError before anything is written, if an input is invalid or a page would overwrite an unrelated file
 */
export async function writeSite(
  directory: string,
  chosen: readonly string[],
  onWarning: (text: string) => void,
  title?: string,
): Promise<Site> {
  if (existsSync(directory) && !statSync(directory).isDirectory())
    throw new UsageError(`${directory} is not a folder.`);
  const files = [...new Set(chosen.flatMap((each) => filesOf(each, /\.(md|ya?ml)$/i)))];
  const isScenario = (file: string) => /\.ya?ml$/i.test(file);
  const own = files.filter((file) => !isScenario(file));
  const lessons = await lessonsForPage(own.length > 0 ? own : lessonFiles(), onWarning);
  const examples = await examplesOf(files.filter(isScenario), onWarning);
  const bundled = () => bundledPaths().map((path) => join(packageRoot(), path));
  if (examples.length === 0) examples.push(...(await examplesOf(bundled(), onWarning)));
  const read = (path: string) => readFileSync(join(packageRoot(), path), 'utf8');
  const shelf: Shelf = { schema: JSON.parse(read('schema/scenario.json')), examples };
  const packed = gzipSync(JSON.stringify(shelf)).toString('base64');
  const heading = title ?? 'Watch distributed systems fail';
  const picture = readFileSync(join(packageRoot(), 'docs/pictures/player.png'), 'base64');
  const pages = new Map([
    ['index.html', staticPage('index.html', heading, startPage(heading, picture, lessons, examples))],
    ['lessons.html', pageOf(playerPage(), { lessons, title, hasSite: true })],
    ['playground.html', read('dist/web/playground.html').replace('{{opening}}', packed)],
    ...manualPages(examples),
  ]);
  const foreign = [...pages.keys()].map((path) => join(directory, path)).filter(isForeign);
  if (foreign.length > 0) {
    throw new UsageError(
      `The site would overwrite ${foreign[0]}, which this command did not create. Nothing was written.`,
      'Move that file, or choose another folder.',
    );
  }
  for (const [path, page] of pages) {
    makeDirectory(dirname(join(directory, path)));
    await writeFileAtomically(join(directory, path), [page.replace('<title>', `${SIGNATURE}\n<title>`)]);
  }
  return { lessons: lessons.length, scenarios: examples.length, index: join(directory, 'index.html') };
}

function isForeign(file: string): boolean {
  if (!existsSync(dirname(file)) || !statSync(dirname(file)).isDirectory()) return false;
  const stats = lstatSync(file, { throwIfNoEntry: false });
  return stats !== undefined && !(stats.isFile() && readFileSync(file, 'utf8').slice(0, 2000).includes(SIGNATURE));
}

/** @param picture a PNG image in base64 */
function startPage(heading: string, picture: string, lessons: readonly Lesson[], examples: readonly Example[]): string {
  const link = (href: string, title: string, about: string) =>
    `<li><a href="${escaped(href)}"><strong>${escaped(title)}</strong>${escaped(about)}</a></li>`;
  const introductions = Object.entries(INTRODUCTIONS).flatMap(([name, title]) => {
    const example = examples.find((each) => each.name === name);
    return example === undefined
      ? []
      : { href: `playground.html#scenario=${name}&present`, title, about: example.about };
  });
  return `<h1>${escaped(heading)}</h1>
<p>splitbrain runs Raft, Paxos, two-phase commit and other protocols in virtual time, injects faults, and checks the result. On this site, everything runs in your browser, and your answers stay there.</p>
<p><a href="${escaped(introductions[0]?.href ?? 'playground.html')}"><img src="data:image/png;base64,${picture}" alt="The player, which shows a cluster during a run"></a></p>
<ul class="ways">
${introductions.map(({ href, title, about }) => link(href, title, about)).join('\n')}
${link('playground.html', 'Playground', 'Edit a scenario, run it, and share the result as a link.')}
${link('docs/start/tutorial.html', 'Tutorial', 'Get started with the command line.')}
</ul>
<h2>Lessons</h2>
<ul class="ways">
${lessons.map((lesson) => link(`lessons.html#${encodeURIComponent(lesson.name)}`, lesson.title, abstractOf(lesson))).join('\n')}
</ul>`;
}
