import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadWith, type Program } from './in-process.ts';

const silent: Program = () => () => [];
const surviving = (survives: unknown) => ({ run: ['./v1'], speaks: 'maelstrom', survives });
const messagesOf = (scenario: object) => loadWith(silent, scenario).problems.map(({ message }) => message);

describe('the fault model of a program', () => {
  const link = { at: '1s', link: { from: 'all', to: 'all' }, delay: '10ms' };
  const nemesisOf = (scenario: object) => [
    ...new Set(loadWith(silent, scenario).scenarios[0]!.nemesis!.entries.map(({ verb }) => verb)),
  ];

  it.each([link, { at: '1s', clock: 'n1', jump: '1s' }, { when: { send: 'vote' }, message: 'drop' }])(
    'includes %j',
    (fault) => expect(messagesOf({ faults: [fault] })).toEqual([]),
  );

  it('can be narrowed with `survives`', () => {
    expect(messagesOf({ protocol: surviving(['crash']), faults: [link] })).toEqual([
      expect.stringContaining("v1 is not designed to tolerate 'link'"),
    ]);
    expect(messagesOf({ protocol: surviving(['crahs']) })).toEqual(["unknown fault 'crahs'"]);
    expect(messagesOf({ protocol: surviving('crash') })).toEqual([expect.stringContaining('is not a list')]);
  });

  it('adds link faults to a named nemesis only if `survives` lists them', () => {
    expect(nemesisOf({ nemesis: 'hostile' })).not.toContain('link');
    expect(nemesisOf({ nemesis: 'hostile', protocol: surviving(['link']) })).toEqual(['link']);
  });
});

describe('nodes that run different programs', () => {
  const startsIn = (scenario: object) => {
    const starts: string[] = [];
    const program: Program = (node, command) => {
      starts.push(`${node} ${command.join(' ')}`);
      return () => [];
    };
    runSeed(loadWith(program, { nodes: 2, ...scenario }).scenarios[0]!, 1);
    return starts;
  };

  it('are set with `options`', () => {
    expect(startsIn({ options: { n2: { run: ['./v2', '-x'] } } })).toEqual(['n1 ./v1', 'n2 ./v2 -x']);
  });

  it('are rolled out and back with `deploy`', () => {
    const faults = [{ at: '100ms', deploy: ['n1', 'n2'], set: { run: './v2' }, every: '100ms', for: '1s' }];
    expect(startsIn({ faults })).toEqual(['n1 ./v1', 'n2 ./v1', 'n1 ./v2', 'n2 ./v2', 'n1 ./v1', 'n2 ./v1']);
  });

  it('are checked before the run', () => {
    const set = { run: ['./missing'] };
    expect(messagesOf({ options: { n2: set } })).toEqual(['there is no program ./missing']);
    expect(messagesOf({ faults: [{ at: '1s', deploy: 'n1', set }] })).toEqual(['there is no program ./missing']);
  });
});
