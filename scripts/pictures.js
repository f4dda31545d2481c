// Takes the screenshots in docs/pictures/ from the current build. It needs Chromium.
//
//     npm run build && node scripts/pictures.js
//
// Set BROWSER_PATH if the browser is not `chromium` in the PATH.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { root } from './library.js';

const PROJECTOR = { width: 1280, height: 720 };
const TIMEOUT_MS = 120_000;

const settled = (page) => page.locator('main[aria-busy=false]').waitFor();

async function click(page, name) {
  await page.getByRole('button', { name, exact: true }).click();
  await settled(page);
}

/** The address of each picture in the site, and what is done there first. */
const pictures = {
  player: ['playground.html#scenario=examples/figure-8&at=714ms&present'],
  branch: [
    'playground.html#scenario=raft/intro&present',
    async (page) => {
      await click(page, 'Crash n1');
      while (!(await page.textContent('.caption')).includes('votes for')) await click(page, 'Next decision');
    },
  ],
  logs: [
    'playground.html#scenario=examples/figure-7&present',
    async (page) => {
      await click(page, 'Edit');
      await click(page, 'Who can win?');
      await page.locator('.grounds li').first().waitFor();
    },
  ],
  playground: ['playground.html'],
  lesson: [
    'lessons.html#who-leads/1',
    (page) => click(page, 'n2').then(() => page.locator('.options .right').waitFor()),
  ],
};

/** The report is not part of the site. This height ends the picture below its chart of responses. */
const REPORT_WINDOW = { width: 1280, height: 544 };

async function pictureOfReport(browser, directory) {
  const file = join(directory, 'report.html');
  const sweep = ['run', 'scenarios/raft/leader-crash.yaml', '--quiet', '--reporter', `html=${file}`];
  execFileSync(process.execPath, [join(root, 'bin/splitbrain.js'), ...sweep], { cwd: root });
  const page = await browser.newPage({ viewport: REPORT_WINDOW, colorScheme: 'light' });
  await page.goto(pathToFileURL(file).href);
  await page.locator('.distribution svg').waitFor();
  await page.screenshot({ path: join(root, 'docs/pictures/report.png') });
  await page.close();
}

const executablePath =
  process.env.BROWSER_PATH ??
  process.env.PATH.split(delimiter)
    .map((directory) => join(directory, 'chromium'))
    .find((file) => existsSync(file));
const site = mkdtempSync(join(tmpdir(), 'splitbrain-pictures-'));
const browser = await chromium.launch({ executablePath });
try {
  execFileSync(process.execPath, [join(root, 'bin/splitbrain.js'), 'learn', '--site', site]);
  for (const [name, [address, prepare]] of Object.entries(pictures)) {
    const page = await browser.newPage({ viewport: PROJECTOR, reducedMotion: 'reduce', colorScheme: 'light' });
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${pathToFileURL(site)}/${address}`);
    await page.locator('main[aria-busy=false] .cluster svg').waitFor();
    await prepare?.(page);
    await page.mouse.move(0, 0);
    // A canvas is drawn in the frame after its data has changed.
    await page.evaluate('new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame))');
    await page.screenshot({ path: join(root, `docs/pictures/${name}.png`) });
    await page.close();
  }
  await pictureOfReport(browser, site);
} finally {
  await browser.close();
  rmSync(site, { recursive: true, force: true });
}
