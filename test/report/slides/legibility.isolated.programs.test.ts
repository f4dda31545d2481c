import { expect, it } from 'vitest';
import { figuresOf } from '../../../src/report/slides/figures.ts';
import { blankPage, missing } from '../../web/browser.ts';
import { example, recorded } from './runs.ts';

/** Lists the texts that the browser draws too small, outside the slide, or under a later text or shape. */
const ILLEGIBLE = `(() => {
  const all = [...document.querySelectorAll('text, rect, circle, path')].map((each) => ({ each, box: each.getBBox() }));
  const meet = (a, b) => a.x + 1 < b.x + b.width && b.x + 1 < a.x + a.width && a.y + 1 < b.y + b.height && b.y + 1 < a.y + a.height;
  return all.filter(({ each, box }, at) => each.tagName === 'text' && (
    parseFloat(getComputedStyle(each).fontSize) < 14 ||
    box.x < 0 || box.y < 0 || box.x + box.width > 1280 || box.y + box.height > 720 ||
    all.slice(at + 1).some((later) => meet(box, later.box))
  )).map(({ each }) => each.textContent);
})()`;

const crashing = (protocol: string, nodes: number) =>
  `{ scenario: a, protocol: ${protocol}, nodes: ${nodes}, run: { for: 700ms, settle: 300ms }, faults: [{ at: 400ms, crash: any }] }`;

it.skipIf(missing !== null).each([
  ...['figure-7', 'figure-8', 'adopted-value', 'blocked-participant'].map((name) => [name, example(name)]),
  ['a violation', `${example('figure-8')}bug: commits-earlier-terms`],
  ...Object.entries({
    raft: 13,
    paxos: 31,
    'multi-paxos': 5,
    'two-phase-commit': 8,
    'primary-backup': 3,
    swim: 12,
  }).map(([protocol, nodes]) => [`${protocol} on ${nodes} nodes`, crashing(protocol, nodes)]),
])('every text in the figures of %s is legible', async (_name, text) => {
  const { scenario, trace, violations } = recorded(text);
  const page = await blankPage();
  const title = `<rect width="1280" height="720"/> & ${'a long name '.repeat(12)}`;
  for (const { name, svg } of figuresOf(trace, { ...scenario, name: title }, { violations })) {
    await page.setContent(svg);
    expect(await page.textContent('text')).toContain('<rect');
    expect(await page.evaluate(ILLEGIBLE), name).toEqual([]);
  }
});
