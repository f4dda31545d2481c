// The experiments that retry operations. The rules are in docs/reference/liveness.md.
import { describe, expect, it } from 'vitest';
import { jsonReport } from '../../../../src/report/reporters/json.ts';
import { scenarioOf } from '../scenario-of.ts';
import { type Attempt, type Behaviour, damagedStore } from './damaged-store.ts';
import { outcomeOf } from './outcome.ts';

const RESTART = '{ at: 1s, restart: n1 }';
const NO_DEADLINE = 'eventually: [{ progress: true, within: forever }]';
const SECOND_CLIENT = 2;

/** The run ends at 4 s, and its recovery period is 2 s. */
function run(behaviour: Behaviour, { wanted = '', faults = RESTART, nodes = 1, definition = {} } = {}) {
  const text = `nodes: ${nodes}
clients: { count: 2, rate: 20/s, keys: 4, timeout: 50ms, ask: any, retry: { attempts: 1 } }
faults: [${faults}]
run: { for: 2s, settle: 2s }
expect: { ${wanted} }`;
  return outcomeOf(scenarioOf(text, damagedStore(behaviour, definition)));
}

/** After a restart, the store ignores the matching requests. */
function ignoring(matches: (attempt: Attempt) => boolean): Behaviour {
  return (attempt) => (attempt.hasRestarted && matches(attempt) ? 'ignore' : 'serve');
}

function lockedUntil(untilSeconds: number, later: Behaviour = () => 'serve'): Behaviour {
  return (attempt) => (attempt.seconds < untilSeconds ? ignoring(({ key }) => key === 'x1') : later)(attempt);
}

describe('operations that stop for good', () => {
  it.each<[string, string, (attempt: Attempt) => boolean]>([
    ['operations', 'everything', () => true],
    ['updates', 'type', ({ f }) => f === 'write'],
    ["'read' operations", 'type', ({ f }) => f === 'read'],
    ['operations on x1 and x2', 'key', ({ key }) => key <= 'x2'],
    ['the operations of c2', 'client', ({ client }) => client === SECOND_CLIENT],
  ])('are named by the widest group that has stopped: %s', (name, extent, matches) => {
    const { result, text, showsExtraTime } = run(ignoring(matches), { wanted: NO_DEADLINE });
    expect(result.violations).toMatchObject([{ property: 'progress', extent }]);
    expect(text).toMatch(new RegExp(`^${name} stopped working. They last worked at 0.*The run was given extra time`));
    expect(showsExtraTime).toBe(true);
  });

  it('cite the last success, the first unanswered request, and one after the faults', () => {
    const { evidence } = run(lockedUntil(Infinity)).result.violations[0]!;
    expect(evidence!.map(({ atUs }) => Math.floor(atUs / 1e6))).toEqual([0, 1, 2]);
  });

  it('fail if the server rejects them only after the fault', () => {
    const { found, text } = run(({ hasRestarted, key }) => (hasRestarted && key === 'x1' ? 'reject' : 'serve'), {
      wanted: 'always: []',
    });
    expect(found).toEqual(['progress']);
    expect(text).toContain('on x1 are all rejected');
  });

  it.each(['', NO_DEADLINE])('fail if they also stop without the faults, with { %s }', (wanted) => {
    const wearsOut: Behaviour = ({ key, seconds }) => (key === 'x1' && seconds > 1 ? 'ignore' : 'serve');
    expect(run(wearsOut, { wanted }).found).toEqual(['progress']);
  });

  it('fail if a fault broke them before their first success', () => {
    const tooEarly: Behaviour = ({ key, seconds, hasRestarted }) =>
      key === 'x1' && (hasRestarted || seconds < 1) ? 'ignore' : 'serve';
    expect(run(tooEarly).found).toEqual(['progress']);
  });

  it.each(['read', 'write'])("fail progress, listed or not, if the server rejects every '%s'", (rejected) => {
    const rejects: Behaviour = ({ hasRestarted, f }) => (hasRestarted && f === rejected ? 'reject' : 'serve');
    expect(run(rejects, { wanted: 'always: [], eventually: [progress]' }).found).toEqual(['progress']);
    expect(run(rejects, { wanted: 'always: []' }).found).toEqual(['progress']);
  });

  it('have both of their released names in a JSON report if they have never worked', () => {
    const { sweep, text } = run(({ key }) => (key === 'x1' ? 'ignore' : 'serve'));
    const [seed] = JSON.parse(jsonReport([sweep], { version: '1' })).scenarios[0].runs;
    expect(seed.facts).toMatchObject([{ kind: 'undeclared-stop', symptom: 'no-result' }]);
    expect(text).toContain('get no result. They never worked');
  });

  it.each([
    ['a declaration of the key excuses them', 'mayStop: { keys: x1 }', ['may-stop']],
    ['a declaration of another key does not', 'mayStop: { keys: x2 }', ['progress']],
    ['nothing is retried without a liveness property', 'eventually: []', []],
  ])('on one key: %s', (_, wanted, found) => {
    expect(run(lockedUntil(Infinity), { wanted }).found).toEqual(found);
  });

  it('are not retried after a safety violation', () => {
    const outcome = run(({ key }) => (key === 'x1' ? 'ignore' : 'garble'));
    expect(outcome).toMatchObject({ found: ['linearizable'], showsExtraTime: false });
  });
});

describe('a key that works again after the run', () => {
  it.each([
    ['within one recovery period is not mentioned', 5, '', []],
    ['before the horizon gets a note', 120, '', ['needed-more-time']],
    ['after the horizon fails', 200, '', ['progress']],
    [
      'within ten written limits gets a note',
      28,
      'eventually: [{ progress: true, within: 3s, after: restart }]',
      ['needed-more-time'],
    ],
    ['has the same horizon without a deadline', 120, NO_DEADLINE, ['needed-more-time']],
    ['fails after the horizon even without a deadline', 200, NO_DEADLINE, ['progress']],
  ])('%s', (_, seconds, wanted, found) => {
    expect(run(lockedUntil(seconds), { wanted }).found).toEqual(found);
  });

  it('must return correct values', () => {
    expect(run(lockedUntil(5, () => 'garble')).found).toEqual(['linearizable']);
  });

  it('must not reach a forbidden mark, and the trace shows where it does', () => {
    const outcome = run(
      lockedUntil(5, () => 'mark'),
      { wanted: 'never: [corrupt]' },
    );
    expect([outcome.sweep.verdict, outcome.showsExtraTime]).toEqual(['fail', true]);
  });

  it('is not called stopped if the server throws first', () => {
    const { result } = run(
      lockedUntil(10, () => {
        throw new Error('damaged');
      }),
    );
    expect(result.violations).toMatchObject([{ property: 'exception' }]);
    expect(result.facts).toBeUndefined();
  });

  it("is not seen by a user's final check, which runs only once", () => {
    const audit = { name: 'audit', about: 'Audits.', source: 'this test', create: () => ({ onEnd() {} }) };
    const fields = { wanted: 'always: [audit]', definition: { properties: [audit] } };
    expect(run(lockedUntil(5), fields).text).toContain('the final check of audit did not see');
    expect(run(() => 'serve', fields).found).toEqual([]);
  });
});

describe('implied progress', () => {
  const implied = (behaviour: Behaviour) => run(behaviour, { definition: { liveness: [] } });

  it('gives no warning about a lock that expires a minute after a restart', () => {
    const { found } = implied(({ hasRestarted, seconds }) => (hasRestarted && seconds < 60 ? 'ignore' : 'serve'));
    expect(found).not.toContain('undeclared-stop');
  });
});

describe('a silent server that the others hide', () => {
  const hangingAfter =
    (limit: number): Behaviour =>
    ({ server, seconds }) =>
      server === 0 && seconds > limit ? 'ignore' : 'serve';

  it.each<[string, Behaviour, string, string[]]>([
    ['gets a warning', ignoring(() => true), '', ['undeclared-stop']],
    ['may respond in the extra time', ignoring(({ seconds }) => seconds < 20), '', []],
    ['can be declared', ignoring(() => true), 'mayStop: { servers: n1 }', ['may-stop']],
    ['may be silent by design', ({ server }) => (server === 0 ? 'ignore' : 'serve'), '', ['same-in-control']],
    ['gets a warning if it hangs even without faults', hangingAfter(0.5), '', ['undeclared-stop']],
  ])('%s', (_, behaviour, declared, found) => {
    expect(run(behaviour, { nodes: 3, wanted: `always: [], ${declared}` }).found).toEqual(found);
  });
});

describe('mayStop: [all]', () => {
  it('is suggested only after a permanent fault', () => {
    const faults = '{ at: 1s, crash: n1, for: forever }';
    expect(run(() => 'serve', { wanted: NO_DEADLINE, faults }).text).toContain('mayStop: [all]');
    expect(
      run(
        ignoring(() => true),
        { wanted: NO_DEADLINE },
      ).text,
    ).not.toContain('mayStop');
  });

  it('gets a note if nothing stops', () => {
    const note = expect.objectContaining({ severity: 'note', message: expect.stringContaining('would hide a hang') });
    expect(run(() => 'serve', { wanted: 'mayStop: [all]' }).sweep.diagnostics).toContainEqual(note);
    expect(run(lockedUntil(Infinity), { wanted: 'mayStop: [all]' }).sweep.diagnostics).not.toContainEqual(note);
  });
});
