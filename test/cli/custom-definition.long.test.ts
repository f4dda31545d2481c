import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from './binary.ts';

const protocol = (more: string, body = '') => `import { defineProtocol, Node } from 'splitbrain';

class Lonely extends Node {
  onStart() {
    ${body}
  }
}

export default defineProtocol({
  name: 'lonely',
  about: 'A node by itself.',
  nodes: 1,
  node: Lonely,
  receives: {},
  timers: {},
  ${more}
});
`;

function run(text: string, rest = 'run: { for: 1s, settle: 0, seeds: 1 }', ...args: readonly string[]) {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'lonely.js'), text);
  writeFileSync(join(directory, 'a.yaml'), `scenario: a\nprotocol: ./lonely.js\n${rest}\n`);
  return splitbrain(['run', 'a.yaml', '--quiet', ...args], { directory });
}

describe('the definition in a protocol file', () => {
  it('runs if it is valid', () => {
    const rest = 'run: { for: 1s, settle: 0, seeds: 1 }\nexpect: { always: [] }';
    expect(run(protocol(''), rest)).toEqual({ code: 0, stdout: expect.any(String), stderr: '' });
  });

  it('is reported on one line, with its position, if it is invalid', () => {
    const { code, stderr } = run(protocol("survies: ['crash'], bugs: {},"));
    expect(code).toBe(2);
    expect(stderr.split('\n')[0]).toBe(
      "a.yaml:2:11  ./lonely.js, line 9:16: 2 problems: (1) unknown field 'survies'. Did you mean 'survives'?; " +
        "(2) 'bugs' is an object (Object); expected a list of planted bugs",
    );
  });

  it.each([
    ["survives: ['crahs'],", "./lonely.js: survives: unknown fault 'crahs'. Did you mean 'crash'?"],
    [
      "options: { fast: { kind: 'flag', about: 'F.', default: false }, n: { kind: 'flag', about: 'N.', default: false, onlyWith: { fats: [true] } } },",
      "'options.n.onlyWith' refers to unknown option 'fats'. Did you mean 'fast'?",
    ],
    ["options: { wait: { kind: 'duration', about: 'A wait.', default: '20' } },", "options.wait: invalid default '20'"],
  ])('may use only known names: %s', (more, message) => {
    const { code, stdout, stderr } = run(protocol(more).replace('  onStart', '  onRequest() {}\n  onStart'));
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(message);
  });

  it.each([
    ['a real timer', "setTimeout(() => this.mark('late'), 0);"],
    ['a promise', "Promise.resolve().then(() => this.mark('late'));"],
  ])('is blamed for %s that runs after its handler', (_, body) => {
    const { code, stderr } = run(protocol('', body));
    expect(code).toBe(70);
    expect(stderr).toContain('NONDETERMINISM  a real timer or a promise of ./lonely.js');
    expect(stderr).toContain('lonely.js:5:');
    expect(stderr).not.toContain('Node.js v');
  });

  it('is not blamed for a promise of a different protocol file', () => {
    const directory = temporaryDirectory();
    for (const [name, body] of Object.entries({ a: '', b: "Promise.resolve().then(() => this.mark('late'));" })) {
      writeFileSync(join(directory, `${name}.js`), protocol('', body));
      const scenario = `scenario: ${name}\nprotocol: ./${name}.js\nrun: { for: 1s, settle: 0, seeds: 1 }\n`;
      writeFileSync(join(directory, `${name}.yaml`), scenario);
    }
    const { code, stderr } = splitbrain(['run', 'a.yaml', 'b.yaml', '--quiet', '--jobs', '1'], { directory });
    expect([code, stderr]).toEqual([70, expect.stringContaining('a promise of a protocol file')]);
  });
});

describe('a liveness property defined in the protocol file', () => {
  const own = (more = '') =>
    protocol(
      `marks: { woke: 'it woke up' },
  monitors: {
    awake: {
      about: 'Every node has woken up.',
      create: () => ({
        isAwake: false,
        onMark(_node, { name }) { this.isAwake ||= name === 'woke'; },
        begin() {},
        end({ fromUs, toUs }) {
          if (this.isAwake) return { kind: 'met', tookUs: toUs - fromUs };
          return { kind: 'late', nodes: [0], message: 'n1 sleeps.' };
        },
      }),
    },
  },
  bugs: [{ name: 'sleepy', about: 'It never wakes.', source: 'here', caughtBy: 'awake', node: class extends Lonely { wake() {} } }],
  ${more}`,
      "this.wake();\n  }\n\n  wake() {\n    this.mark('woke');",
    );
  const settling = 'run: { for: 1s, settle: 1s, seeds: 1 }';
  const asked = `${settling}\nexpect: { eventually: [{ awake: true, within: 500ms, after: settle }] }`;

  it.each([
    ['that it promises', "liveness: ['awake'],", settling],
    ['that only the scenario asks for', '', asked],
  ])('is checked like a built-in one: one %s', (_, liveness, rest) => {
    expect(run(own(liveness), rest)).toMatchObject({ code: 0, stderr: '' });
    const { code, stdout } = run(own(liveness), rest, '--bug', 'sleepy');
    expect(stdout).toMatch(/^awake {2}.*not within/m);
    expect(code).toBe(1);
  });

  it.each([
    ['({ begin() {} })', 'the monitor m could not begin: its create() must return an object with begin(window)'],
    ['({ begin() {}, end() { return true; } })', 'end() of the monitor m returned true; expected'],
  ])('fails the run if it is invalid: %s', (monitor, message) => {
    const more = `liveness: ['m'], monitors: { m: { about: 'M.', create: () => ${monitor} } },`;
    const { code, stdout } = run(protocol(more), settling);
    expect(stdout.replace(/\s+/g, ' ')).toContain(message);
    expect(code).toBe(1);
  });

  it('is suggested if its name is misspelled', () => {
    expect(run(own("liveness: ['awaek'],")).stderr).toContain(
      "unknown liveness property 'awaek'. Did you mean 'awake'?",
    );
  });
});

describe('faults that require protocol support', () => {
  const faulty = (fault: string) =>
    `run: { for: 3s, settle: 0, seeds: 1 }\nfaults: [{ at: 1s, ${fault} }]\nexpect: { always: all, sometimes: [asked] }`;
  const members = (receives = 'receives: { Reconfigure: true }') =>
    protocol("nodes: 3, marks: { asked: 'a change was asked for' }, cooperates: ['reconfigure', 'byzantine'],")
      .replace('  nodes: 1,\n', '')
      .replace('receives: {}', receives)
      .replace(
        '  onStart',
        `  onReconfigure(_from, { change, node }) {
    this.mark('asked');
    const members = change === 'add' ? [...this.nodes, node] : this.nodes.filter((other) => other !== node);
    this.observe({ kind: 'configuration', index: 1, members });
  }

  onStart`,
      );

  it.each(['reconfigure: { add: n4 }', 'reconfigure: { remove: n1 }'])(
    'are sent to a member if the protocol has no leader: %s',
    (fault) => {
      expect(run(members(), faulty(fault))).toMatchObject({ code: 0 });
    },
  );

  it.each([
    [
      'reconfigure: { transfer: n2 }',
      "'transfer' transfers leadership, but lonely has no leader. Expected add or remove.",
    ],
    ['byzantine: n1, lie: true', "lonely does not define the Byzantine behaviour 'lie'. Expected silent"],
  ])('%s is rejected before anything runs', (fault, message) => {
    const { code, stderr } = run(members(), faulty(fault));
    expect(stderr).toContain(message);
    expect(code).toBe(2);
  });

  it('a protocol that does not handle Reconfigure gets an error that says so', () => {
    const { code, stderr } = run(members('receives: {}'), faulty('reconfigure: { add: n4 }'));
    expect(stderr).toContain("'reconfigure' sends the message Reconfigure, which lonely does not handle");
    expect(code).toBe(2);
  });
});
