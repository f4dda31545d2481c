import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { builtInProject } from './project.ts';

const detector = (name: string, timeout = '300ms') => `scenario: ${name}
protocol: { use: heartbeat, timeout: ${timeout} }
nodes: 2
run: { for: 2s, settle: 2s, seeds: 1..10 }
faults: [{ at: 500ms, crash: n1, for: 1s }]
variants: { one: {}, two: { nodes: 3 } }
`;

function recordedProject() {
  const created = builtInProject({
    'splitbrain.yaml': 'scenarios: [tests]\njobs: 1\nbaseline: base.json\n',
    'tests/a.yaml': detector('a'),
    'tests/b.yaml': detector('b'),
  });
  expect(created.cli('run --reporter baseline=base.json --reporter json=full.json').code).toBe(0);
  return created;
}

const renewalIn = ({ stdout }: { readonly stdout: string }) => /new\sbaseline:\s+(.*)/.exec(stdout)?.[1];

it('no printed command drops a scenario that did not run', () => {
  const { cli, write } = recordedProject();
  write('tests/a.yaml', detector('a', '600ms'));
  const selected = cli('run tests/a.yaml --baseline ./base.json --reporter json=a.json');
  expect(renewalIn(selected)).toBe('npx splitbrain run --reporter baseline=./base.json');
  expect(renewalIn(cli('run tests --baseline full.json'))).toBe('npx splitbrain run tests --reporter json=full.json');
  for (const command of [
    'run tests/a.yaml --baseline full.json',
    'run --variant one --baseline full.json',
    'merge a.json --baseline full.json',
    'compare base.json a.json',
  ]) {
    const result = cli(command);
    expect([result.code, renewalIn(result)], command).toEqual([1, undefined]);
    expect(result.stdout, command).toContain('Run it too');
  }
});

it("the command that is printed for a project's missing baseline records it", () => {
  const { cli } = builtInProject({
    'splitbrain.yaml': 'scenarios: [tests]\njobs: 1\nbaseline: base.json\n',
    'tests/a.yaml': detector('a'),
  });
  const [, command] = /run:\s+npx splitbrain (.*)/.exec(cli('run').stderr)!;
  expect(cli(command!).code).toBe(0);
  expect(cli('run').code).toBe(0);
});

it('the command that is printed for a misspelt field corrects it', () => {
  const { cli } = builtInProject({ 'tests/a.yaml': `${detector('a')}netwrok: { latency: 1ms }\n` });
  const [, command] = /run:\s+npx splitbrain (.*)/.exec(cli('run').stderr)!;
  cli(command!);
  expect(cli('validate tests').code).toBe(0);
});

it('no command is printed to accept the regressions of a planted bug', () => {
  const result = recordedProject().cli('run --bug timeout-too-short');
  expect([result.code, renewalIn(result)]).toEqual([1, undefined]);
});

it('the printed command accepts a scenario that was renamed in a copy of its file', () => {
  const { cli, write } = recordedProject();
  write('renamed.yaml', detector('renamed'));
  const command = 'run tests/a.yaml renamed.yaml --baseline full.json';
  const result = cli(command);
  expect(result.code).toBe(3);
  cli(renewalIn(result)!.replace('npx splitbrain ', ''));
  expect(cli(command).code).toBe(0);
});

it('shards print a command that repeats their sweep', () => {
  const { cli } = recordedProject();
  const sweep = 'run tests --seeds 1..11 --set protocol.timeout=600ms';
  cli(`${sweep} --shard 1/1 --reporter json=shard.json`);
  expect(renewalIn(cli('merge shard.json --baseline full.json'))).toBe(
    `npx splitbrain ${sweep} --reporter json=full.json`,
  );
});

it.each(['baseline=base.json', 'json=base.json', 'baseline=full.json'])(
  'a stopped sweep keeps the baseline %s',
  (reporter) => {
    const { cli, read } = recordedProject();
    const file = reporter.split('=')[1]!;
    const before = read(file);
    const { code, stderr } = cli(`run --seeds 1..1000000 --time-budget 1ms --reporter ${reporter}`);
    expect(stderr).toContain(`The baseline ${file} was not replaced`);
    expect([0, 3]).toContain(code);
    expect(read(file)).toBe(before);
  },
);

it('a large change that is not significant gets further seeds, and does not pass', () => {
  const { cli } = builtInProject({
    'tests/a.yaml': `scenario: a
protocol: paxos
network: { latency: 1..40ms }
run: { for: 1s, settle: 2s, seeds: 1..10, timeScale: 1x }`,
  });
  cli('run --reporter baseline=base.json');
  const command = 'run --baseline base.json --seeds 11..20 --set network.latency=1..55ms';
  for (const options of ['', ' --quiet', ' --reporter markdown']) {
    const { code, stdout } = cli(command + options);
    expect(code).not.toBe(0);
    expect(stdout).toContain('30 further seeds');
  }
  expect(cli(`${command} --tolerance 500%`)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('further') });
});

it('a job that names its scenarios and its baseline notices a removed scenario', () => {
  const { cli, directory } = recordedProject();
  rmSync(join(directory, 'tests/b.yaml'));
  const result = cli('run tests --baseline base.json');
  expect([result.code, renewalIn(result)]).toEqual([3, 'npx splitbrain run --reporter baseline=base.json']);
});

it('only a complete run warns about a scenario that the baseline lacks', () => {
  const { cli, write } = recordedProject();
  write('tests/c.yaml', detector('c'));
  const commands = ['run', 'run --deny-warnings', 'run tests/c.yaml --deny-warnings'];
  expect(commands.map((command) => cli(command).code)).toEqual([0, 1, 0]);
});

it('a baseline does not depend on the order of the files, and is no report of a shard', () => {
  const { cli, read } = recordedProject();
  cli('run tests/b.yaml tests/a.yaml --reporter baseline=again.json');
  expect(read('again.json')).toBe(read('base.json'));
  expect(cli('merge base.json')).toMatchObject({ code: 2, stderr: expect.stringContaining('is a baseline') });
  expect(cli('run --shard 1/2 --reporter baseline=shard.json').code).toBe(2);
});

it.each([
  ['two-phase-commit', 'coordinator'],
  ['raft', 'leader'],
])('a baseline of %s is small, and gives the same comparison as the full report', (protocol, target) => {
  const { cli, json, read } = builtInProject({
    'tests/a.yaml': `scenario: a
protocol: ${protocol}
run: { for: 2s, settle: 1s, seeds: 1..10 }
faults: [{ at: 1s, crash: ${target}, for: 500ms }]`,
  });
  cli('run --reporter baseline=small.json --reporter json=full.json');
  cli('run --set network.latency=10..20ms --reporter baseline=new-small.json --reporter json=new.json');
  const { verdict, scenarios } = json('compare full.json new.json');
  expect(verdict).toBe('fail');
  expect(json('compare small.json new.json').scenarios).toEqual(scenarios);
  expect(json('compare small.json new-small.json').scenarios).toEqual(scenarios);
  expect(read('small.json').length).toBeLessThan(25_000);
});
