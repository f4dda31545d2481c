import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

/** A string that was drawn on a canvas, and the bounding box of its glyphs in the canvas's pixels. */
interface Drawn {
  readonly text: string;
  /** The font size on the screen. */
  readonly size: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The text on one canvas. */
interface CanvasText {
  readonly name: string;
  readonly width: number;
  readonly height: number;
  readonly drawn: readonly Drawn[];
}

/** Runs in the page before its own scripts, and records the text of each canvas since it was last cleared. */
export const textRecorder = `{
  const pen = CanvasRenderingContext2D.prototype;
  const { fillText, clearRect, drawImage } = pen;
  pen.clearRect = function (...area) {
    this.canvas.drawn = [];
    clearRect.apply(this, area);
  };
  pen.drawImage = function (image, ...area) {
    (this.canvas.drawn ??= []).push(...(image.drawn ?? []));
    drawImage.call(this, image, ...area);
  };
  pen.fillText = function (text, x, y) {
    const box = this.measureText(text);
    const { a, d, e, f } = this.getTransform();
    (this.canvas.drawn ??= []).push({
      text,
      size: Number(/([0-9.]+)px/.exec(this.font)[1]) * a,
      left: (x - box.actualBoundingBoxLeft) * a + e,
      right: (x + box.actualBoundingBoxRight) * a + e,
      top: (y - box.actualBoundingBoxAscent) * d + f,
      bottom: (y + box.actualBoundingBoxDescent) * d + f,
    });
    fillText.call(this, text, x, y);
  };
}`;

/** Waits until pending changes are drawn, and returns the text on each visible canvas. */
export function canvasText(page: Page): Promise<readonly CanvasText[]> {
  return page.evaluate(`(async () => {
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    return [...document.querySelectorAll('canvas')]
      .filter((canvas) => canvas.clientWidth > 0)
      .map(({ ariaLabel, width, height, drawn = [] }) => ({ name: ariaLabel, width, height, drawn }));
  })()`);
}

/** A function for the page. From the boxes of the cluster's elements, it describes every label that covers something. */
const clusterProblems = `() => {
  const all = (selector) => [...document.querySelectorAll('.cluster ' + selector)];
  const area = document.querySelector('.cluster')?.getBoundingClientRect();
  const labels = all(':is(.label text, .pill)').map((element) => ({
    text: (element.querySelector('text') ?? element).textContent || 'a message',
    box: element.getBoundingClientRect(),
  }));
  const nodes = all('.node').map((node) => ({ name: node.dataset.node, box: node.querySelector('.body').getBoundingClientRect() }));
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
  const coversCircle = ({ left, right, top, bottom }, circle) => {
    const [x, y] = [circle.left + circle.width / 2, circle.top + circle.height / 2];
    return Math.hypot(x - Math.max(left, Math.min(right, x)), y - Math.max(top, Math.min(bottom, y))) < circle.width / 2;
  };
  const isOutside = ({ left, right, top, bottom }) =>
    left < area.left - 2 || right > area.right + 2 || top < area.top - 2 || bottom > area.bottom + 2;
  return labels.flatMap(({ text, box }, index) => [
    ...(isOutside(box) ? [text + ' is outside the cluster'] : []),
    ...labels.slice(0, index).filter((other) => overlap(box, other.box)).map((other) => text + ' covers ' + other.text),
    ...nodes.filter((node) => coversCircle(box, node.box)).map(({ name }) => text + ' covers the node ' + name),
  ]);
}`;

/** The lines of the cluster's labels. */
export const clusterText = (page: Page): Promise<string[]> => page.locator('.cluster .label text').allTextContents();

/**
 * Presses → until the run ends, and describes what is wrong with the cluster at each decision. Leaving a label out would
 * also avoid a collision, so every server must have a whole label, and every arrow a pill.
 */
export function problemsAtEachDecision(page: Page): Promise<{ decisions: number; problems: string[] }> {
  return page.evaluate(`(async () => {
    const count = (selector) => document.querySelectorAll('.cluster ' + selector).length;
    const shown = () => ['output', '.caption'].map((part) => document.querySelector(part).textContent).join(' ');
    const problems = [];
    let decisions = 0;
    for (let before = null; before !== shown(); decisions += 1) {
      before = shown();
      const own = (${clusterProblems})();
      if (count('.label[data-of]') < count('.node:not(.client)')) own.push('a server has no label');
      if (document.querySelector('.cluster').textContent.includes('…')) own.push('a label is cut short');
      if (count('.pill:not(.lost)') < count('.arrow:is(.message, .of-client)')) own.push('a message has no pill');
      problems.push(...own.map((problem) => before + ': ' + problem));
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      await new Promise((rendered) => setTimeout(rendered));
    }
    return { decisions, problems };
  })()`);
}

/** Describes every label that covers another or a node, or crosses an edge, and every panel that is cut off. */
export async function layoutProblems(page: Page): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const { name, width, height, drawn } of await canvasText(page)) {
    const labels = drawn.filter(({ text }) => text !== '');
    labels.forEach((a, index) => {
      if (a.left < -1 || a.top < -1 || a.right > width + 1 || a.bottom > height + 1) {
        problems.push(`${name}: '${a.text}' is clipped`);
      }
      for (const b of labels.slice(0, index)) {
        const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
        const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
        if (across > 0.5 && down > 0.5) problems.push(`${name}: '${a.text}' overlaps '${b.text}'`);
      }
    });
  }
  const panels: string[] = await page.evaluate(`[...document.querySelectorAll('main.player > *, .controls > button')]
    .filter((panel) => {
      const { right, bottom } = panel.getBoundingClientRect();
      return right > innerWidth + 1 || bottom > innerHeight + 1 || panel.scrollWidth > panel.clientWidth + 1;
    })
    .map((panel) => (panel.className || panel.tagName) + ' is cut off')`);
  return [...problems, ...(await page.evaluate<string[]>(`(${clusterProblems})()`)), ...panels];
}

/** Describes every text that is smaller than `smallest` pixels, or that its element cuts short. */
export async function legibilityProblems(page: Page, smallest: number): Promise<readonly string[]> {
  const drawn = (await canvasText(page)).flatMap((canvas) => canvas.drawn.map((each) => ({ ...each, isCut: false })));
  const written: typeof drawn = await page.evaluate(`[...document.querySelectorAll('main *')]
    .filter((element) => element.checkVisibility() && element.tagName !== 'title' && [...element.childNodes].some(({ data }) => data?.trim()))
    .map((element) => {
      const { fontSize, overflow } = getComputedStyle(element);
      const overflows = element.scrollWidth > element.clientWidth + 1 || element.scrollHeight > element.clientHeight + 2;
      const size = parseFloat(fontSize) * (element.getScreenCTM?.().a ?? 1);
      return { text: element.textContent, size, isCut: overflow === 'hidden' && overflows };
    })`);
  return [...drawn, ...written].flatMap(({ text, size, isCut }) => [
    ...(size < smallest ? [`'${text}' has ${size.toFixed(1)} px`] : []),
    ...(isCut ? [`'${text}' is cut short`] : []),
  ]);
}

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Runs all default rules of axe-core, and describes the violations. */
export async function accessibilityProblems(page: Page): Promise<readonly string[]> {
  if (!(await page.evaluate(`'axe' in window`))) await page.evaluate(axe);
  return page.evaluate(`axe.run({ resultTypes: ['violations'], preload: false }).then(({ violations }) =>
    violations.flatMap(({ id, nodes }) => nodes.map(({ target, failureSummary }) => id + ' ' + target + ': ' + failureSummary)))`);
}
