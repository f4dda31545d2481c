import { describe, expect, it } from 'vitest';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { inspectWindows } from '../../../src/operations/jobs/programs/windows.ts';
import { diagnose } from '../../../src/report/index.ts';
import { windowInWords } from '../../../src/report/processes/file-windows.ts';
import { fileWindowsIn } from '../../../src/report/processes/find-windows.ts';
import { program, project, scenarioOf, simulate } from '../../programs/async/simulate.ts';

/** Replaces a file in two steps, and refuses to start between them. */
const STORE = `const fs = await import('node:fs');
  if (fs.existsSync('old') && !fs.existsSync('data')) throw new Error('no data');
  fs.writeFileSync('data', 'a', { flush: true });
  await sleep(100);
  fs.writeFileSync('new', 'b', { flush: true });
  fs.renameSync('data', 'old');
  fs.renameSync('new', 'data');
  await sleep(1000);
  throw new Error('unrelated');`;

async function failureWith(faults: readonly object[], body = STORE) {
  const scenario = await scenarioOf(project({ 'main.ts': program(body) }), { faults });
  const { trace, result } = simulate(scenario);
  const windows = withoutPause(inspectWindows(scenario, 1, false, fileWindowsIn(trace, result.violations[0]!)));
  return { trace, result, windows, text: windows.map(windowInWords).join('\n') };
}

describe('the report of a fault among file operations', () => {
  it('names the operations on both sides of a kill, and the line of the first', async () => {
    const { windows, text } = await failureWith([{ when: { rename: 'old' }, kill: 'n1', for: '20ms' }]);
    expect(text).toMatch(/n1 was killed after renaming \S+data to \S+old, before renaming \S+new to \S+data\.$/);
    expect(windows[0]!.call!.frames[0]).toContain('main.ts:8:');
  });

  it.each([
    ['ENOSPC', 'a write'],
    ['EIO', 'a sync'],
  ])('names the call that fails with %s', async (error, call) => {
    const { windows, text } = await failureWith([{ at: '50ms', disk: 'n1', error }]);
    expect(text).toMatch(new RegExp(`n1 got ${error} from ${call} on \\S+new\\.$`));
    expect(windows[0]!.call!.frames[0]).toContain('main.ts:7:');
  });

  const crash = { at: '500ms', crash: 'n1', unsynced: 'lost', for: '20ms' };

  it('blames the lost file whose survival makes the run pass', async () => {
    const body = `const fs = await import('node:fs');
      if (fs.existsSync('started')) fs.readFileSync('data');
      fs.mkdirSync('started', { recursive: true }); fs.fsyncSync(fs.openSync('.', 'r'));
      fs.writeFileSync('earlier', 'a');
      fs.writeFileSync('data', 'a');
      fs.writeFileSync('later', 'a');
      await sleep(600);`;
    const { firstLost } = (await failureWith([crash], body)).windows[0]!;
    expect(firstLost!.text).toMatch(/^creating \S+data$/);
    expect(firstLost!.call!.frames[0]).toContain('main.ts:7:');
  });

  it.each([
    ['the rename if the directory', 'true', '', /^renaming \S+new to \S+data$/],
    ['the write if the file', 'false', "fs.fsyncSync(fs.openSync('.', 'r'));", /^writing 1 byte to \S+new/],
  ])('blames %s was not synced', async (_, flush, lastStep, blamed) => {
    const body = `const fs = await import('node:fs');
      if (fs.existsSync('started')) JSON.parse(fs.readFileSync('data', 'utf8'));
      fs.mkdirSync('started', { recursive: true }); fs.fsyncSync(fs.openSync('.', 'r'));
      fs.writeFileSync('new', '1', { flush: ${flush} });
      fs.renameSync('new', 'data'); ${lastStep}
      await sleep(600);`;
    expect((await failureWith([crash], body)).windows[0]!.firstLost!.text).toMatch(blamed);
  });

  it.each([
    [{ at: '50ms' }, /ms after syncing \S+data/],
    [{ when: { change: 'data', nth: 3 } }, /power after starting to sync \S+data/],
  ])('says whether the sync had finished before a crash %j', async (timing, expected) => {
    const { text } = await failureWith([{ ...timing, crash: 'n1', unsynced: 'lost', for: '20ms' }]);
    expect(text).toMatch(expected);
  });

  it('blames no loss for an unrelated failure', async () => {
    const [window] = (await failureWith([crash])).windows;
    expect([window!.lost.length > 0, window!.firstLost]).toEqual([true, undefined]);
  });

  it('does not list the writes to a replaced file as lost', async () => {
    const body = `const fs = await import('node:fs');
      if (fs.existsSync('data')) throw new Error('restarted');
      fs.writeFileSync('data', 'a');
      fs.writeFileSync('new', 'b', { flush: true });
      fs.renameSync('new', 'data'); fs.fsyncSync(fs.openSync('.', 'r'));
      fs.mkdirSync('other');
      await sleep(600);`;
    expect((await failureWith([crash], body)).windows[0]!.lost).toEqual([expect.stringContaining('other')]);
  });

  it('names a short write', async () => {
    const body = STORE.replace(
      /fs.writeFileSync\('new'.*/,
      "fs.writeSync(fs.openSync('data', 'a'), 'x'.repeat(5000));",
    );
    const { text } = await failureWith([{ at: '50ms', disk: 'n1', error: 'ENOSPC', once: true }], body);
    expect(text).toContain('got a short count');
  });

  it('leaves out the kill of an idle program', async () => {
    expect((await failureWith([{ at: '500ms', kill: 'n1', for: '20ms' }])).windows).toEqual([]);
  });

  it('has a row for a kill at the moment of a restart, and for the kill before it', async () => {
    const body = `const fs = await import('node:fs');
      if (fs.existsSync('settings') && fs.statSync('settings').size === 0) throw new Error('empty');
      fs.writeFileSync('settings', 'a');
      await sleep(1000);`;
    const kill = { kill: 'n1', for: '20ms' };
    const faults = [
      { at: '200ms', ...kill },
      { when: { truncate: 'settings' }, ...kill },
    ];
    const { trace, result } = await failureWith(faults, body);
    const { timeline } = diagnose(trace, result.violations[0]!, result.faults.slice(1));
    expect(timeline.filter(({ text }) => text.includes('killed'))).toHaveLength(2);
  });
});
