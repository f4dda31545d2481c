// Takes the screenshots in docs/pictures/ from the current build. It needs Chromium.
//
//     npm run build && node scripts/pictures.js
//
// Set BROWSER_PATH if the browser is not `chromium` in the PATH.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { root } from './root.js';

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

/**
 * The reports are not part of the site. Each has the text of its scenario, a height that ends the picture below what
 * it should show, and the element to wait for.
 */
const reports = {
  report: [readFileSync(join(root, 'scenarios/raft/leader-crash.yaml'), 'utf8'), 544, '.distribution svg'],
  drills: [/```yaml\n(scenario: orders.*?)```/s.exec(readFileSync(join(root, 'README.md'), 'utf8'))[1], 750, '.drills'],
};

async function pictureOfReport(browser, directory, name) {
  const [scenario, height, selector] = reports[name];
  writeFileSync(join(directory, 'scenario.yaml'), scenario);
  const sweep = ['run', 'scenario.yaml', '--quiet', '--reporter', 'html=report.html'];
  execFileSync(process.execPath, [join(root, 'bin/splitbrain.js'), ...sweep], { cwd: directory });
  const page = await browser.newPage({ viewport: { width: PROJECTOR.width, height }, colorScheme: 'light' });
  await page.goto(pathToFileURL(join(directory, 'report.html')).href);
  await page.locator(selector).waitFor();
  await page.screenshot({ path: join(root, `docs/pictures/${name}.png`) });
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
  for (const name of Object.keys(reports)) await pictureOfReport(browser, site, name);
} finally {
  await browser.close();
  rmSync(site, { recursive: true, force: true });
}
