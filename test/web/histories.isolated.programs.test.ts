import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { GUTTER } from '../../web/histories/layout.ts';
import { directoryWith, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { accessibilityProblems, canvasText } from './audit.ts';
import { missing, visit } from './browser.ts';

const call = (process: number, f: string, value: string, answer = value) =>
  `{:process ${process}, :type :invoke, :f :${f}, :value ${value}}\n{:process ${process}, :type :ok, :f :${f}, :value ${answer}}\n`;

/** The manual's example, in which process 3 gets no response before process 2 begins. */
const STALE = `${call(0, 'write', '1')}${call(1, 'write', '2')}{:process 3, :type :invoke, :f :cas, :value [7 8]}
${call(2, 'read', 'nil', '1')}`;

function diagramOf(history: string) {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'h.edn'), history);
  splitbrain(['check', 'h.edn', '--model', 'cas-register', '--reporter', 'html=h.html'], { directory });
  return visit(join(directory, 'h.html'));
}

/** Returns the place of each text on the canvas, and the name of the process in whose row it lies. */
async function labelsOn(page: Page) {
  const [{ drawn, width } = { drawn: [], width: 0 }] = await canvasText(page);
  const names = drawn.filter(({ text }) => text.startsWith('process '));
  return drawn
    .filter((each) => !names.includes(each))
    .map(({ text, left, right, top, bottom }) => {
      const y = (top + bottom) / 2;
      const who = names.find((name) => name.top <= y && y <= name.bottom)?.text;
      return { text, who, left, y, isOnScreen: left >= 0 && right <= width };
    });
}

describe.skipIf(missing !== null)('the diagram of a history', () => {
  it("labels every operation of the conflict in its own process's row, also on a phone", async () => {
    const { page, troubles } = await diagramOf(STALE);
    expect(await page.locator('h1').textContent()).toContain('h.edn fails');
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 800 });
      expect((await labelsOn(page)).slice(0, 3)).toMatchObject([
        { who: 'process 0', text: 'write 1', isOnScreen: true },
        { who: 'process 1', text: 'write 2', isOnScreen: true },
        { who: 'process 2', text: 'read → 1', isOnScreen: true },
      ]);
    }
    expect(await page.locator('pre.narrow').evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
    expect(await page.getByLabel('Legend').textContent()).toMatch(/fails the check.*conflict.*no response/);
    expect(await page.getByRole('button', { name: 'Show conflict' }).count()).toBe(1);
    expect([...troubles, ...(await accessibilityProblems(page))]).toEqual([]);
  });

  it('describes the bar under the pointer among 60 processes', async () => {
    const writes = Array.from({ length: 60 }, (_, process) => call(process, 'write', String(process)));
    const { page } = await diagramOf(writes.join('') + call(60, 'read', 'nil', '1'));
    const labels = await labelsOn(page);
    expect(labels.slice(0, 3).map(({ text }) => text)).toEqual(['write 1', 'write 59', 'read → 1']);
    for (const process of [2, 30, 50]) {
      const { left, y, who } = labels.find(({ text }) => text === `write ${process}`)!;
      // These bars are too short for their labels, which follow them.
      await page.locator('canvas').hover({ position: { x: left - 8, y } });
      expect(await page.textContent('.pointed')).toBe(
        `${who} · write ${process} · lines ${2 * process + 1}, ${2 * process + 2}`,
      );
    }
  });

  it('labels a conflict within one process on a phone', async () => {
    const writes = Array.from({ length: 20 }, (_, index) => call(0, 'write', String(1000 + index)));
    const { page } = await diagramOf(writes.join('') + call(0, 'read', 'nil', '1000'));
    await page.setViewportSize({ width: 360, height: 800 });
    expect((await labelsOn(page)).slice(0, 3)).toMatchObject(
      ['write 1000', 'write 1019', 'read → 1000'].map((text) => ({ who: 'process 0', text, isOnScreen: true })),
    );
  });

  it('offers no conflict if the history holds', async () => {
    const { page } = await diagramOf(call(0, 'write', '1') + call(1, 'read', 'nil', '1'));
    expect(await page.getByRole('button', { name: 'Show conflict' }).count()).toBe(0);
    expect(await page.getByLabel('Legend').textContent()).toBe('succeeded');
  });

  it('draws a conflict as separate bars if thousands of operations lie within it', async () => {
    const reads = call(3, 'read', 'nil', '2').repeat(2_000);
    const { page } = await diagramOf(
      call(0, 'write', '1') + call(1, 'write', '2') + reads + call(2, 'read', 'nil', '1'),
    );
    await page.setViewportSize({ width: 390, height: 800 });
    const labels = (await labelsOn(page)).slice(0, 3);
    const box = (await page.locator('canvas').boundingBox())!;
    const pointed = new Map<string, number>();
    for (const { y } of labels) {
      for (let x = GUTTER + 4; x < box.width; x += 8) {
        await page.mouse.move(box.x + x, box.y + y);
        pointed.getOrInsert((await page.textContent('.pointed'))!, x);
      }
    }
    const places = [...pointed].filter(([text]) => text.startsWith('process')).map(([, x]) => x);
    expect(places).toHaveLength(3);
    expect(places.filter((x, index) => x > (places[index - 1] ?? 0))).toHaveLength(3);
  });

  it('begins with the verdict of all histories and then the failure, in legible type on a phone', async () => {
    const directory = directoryWith({ 'a.edn': call(0, 'write', '1') + call(1, 'read', 'nil', '1'), 'b.edn': STALE });
    splitbrain(['check', 'a.edn', 'b.edn', '--model', 'cas-register', '--reporter', 'html=h.html'], { directory });
    const { page } = await visit(join(directory, 'h.html'));
    expect(await page.locator('h1, h2').allTextContents()).toEqual([
      '✖ FAIL 2 histories: 1 fail, 1 pass',
      'b.edn fails cas-register',
      'a.edn holds cas-register',
    ]);
    await page.setViewportSize({ width: 390, height: 800 });
    await page.locator('pre.narrow').first().waitFor();
    expect(await page.evaluate(`getComputedStyle(document.querySelector('pre')).fontSize`)).toBe('12px');
  });
});
