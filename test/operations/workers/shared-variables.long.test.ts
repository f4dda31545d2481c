import { afterAll, expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

it.each([
  ['a variable that another node set', 'leader ??= this.id', 'inconclusive'],
  ['a cache', '(squares[this.id] ??= this.id ** 2)', 'pass'],
])('--strict gives a node that sends %s the right verdict', async (_, value, verdict) => {
  const use = written({
    'p.mjs': `import { defineProtocol, Node } from 'splitbrain';
      let leader = null;
      const squares = [];
      class Member extends Node { onStart() { this.broadcast({ type: 'Hi', value: ${value} }); } onHi() {} }
      export default defineProtocol({ name: 'p', about: 'A test.', nodes: 2, node: Member, receives: { Hi: true }, timers: {} });`,
  });
  const scenario = { scenario: 'a', protocol: { use }, run: { for: '100ms', seeds: 1 }, expect: { always: [] } };
  const report = await library.run(scenario, { pool, strict: true });
  expect([report.verdict, report.text.includes('(leader)')]).toEqual([verdict, verdict !== 'pass']);
});
