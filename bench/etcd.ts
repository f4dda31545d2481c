/**
 * The CPU time per second of three simulated etcd servers, against three native ones under the same load. It needs Go,
 * Linux, and a native `etcd` in the PATH, which listens on loopback ports 23791 to 23803. Build first: it measures dist/.
 *
 *   npm run build && npm run bench -- etcd
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { costOf } from './lib/command.js';
import { printTable } from './lib/table.js';

const SECONDS = 30;
/** The load of examples/etcd/cluster.yaml. */
const OPERATIONS_PER_SECOND = 12;
const MEMBERS = [1, 2, 3];
const TICKS_PER_SECOND = 100;

function simulate(seeds: number) {
  const settings = ['faults=[]', 'expect.eventually=[]', `run={ for: ${SECONDS}s, settle: 0s }`];
  const run = ['bin/splitbrain.js', 'run', 'examples/etcd/cluster.yaml', '--jobs', '1', '--quiet'];
  return costOf([...run, '--seeds', `1..${seeds}`, ...settings.flatMap((each) => ['--set', each])]);
}

function startMember(member: number, directory: string) {
  const [client, peer] = [`http://127.0.0.1:2379${member}`, (each = member) => `http://127.0.0.1:2380${each}`];
  const flags = {
    name: `n${member}`,
    'data-dir': join(directory, `n${member}`),
    'snapshot-count': 20,
    'listen-client-urls': client,
    'advertise-client-urls': client,
    'listen-peer-urls': peer(),
    'initial-advertise-peer-urls': peer(),
    'initial-cluster': MEMBERS.map((each) => `n${each}=${peer(each)}`).join(),
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  return spawn('etcd', args, { stdio: 'ignore' });
}

/** Reads, writes and compare-and-sets in turn, through the JSON gateway. */
async function request(index: number): Promise<boolean> {
  const [key, value] = [btoa(`x${index % 4}`), btoa(String(index))];
  const [method, body] = [
    ['range', { key }],
    ['put', { key, value }],
    ['txn', { compare: [{ key, target: 'VALUE', value }], success: [{ requestPut: { key, value } }] }],
  ][index % 3]!;
  const url = `http://127.0.0.1:2379${MEMBERS[Math.floor(index / 3) % 3]}/v3/kv/${method}`;
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) }).catch(() => null);
  await response?.text();
  return response?.ok === true;
}

/** Returns the CPU seconds of the native cluster, including its start, as in a simulated run. */
async function native(): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-etcd-'));
  const members = MEMBERS.map((member) => startMember(member, directory));
  try {
    const requests: Promise<boolean>[] = [];
    const start = performance.now();
    for (let index = 0; index < SECONDS * OPERATIONS_PER_SECOND; index += 1) {
      await sleep(Math.max(0, start + (1000 * index) / OPERATIONS_PER_SECOND - performance.now()));
      requests.push(request(index));
    }
    const succeeded = (await Promise.all(requests)).filter(Boolean).length;
    if (succeeded < 0.8 * requests.length) throw new Error(`only ${succeeded} native requests succeeded`);
    // The fields 14 and 15 are the user and system time.
    const ticks = members.flatMap(({ pid }) => readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15));
    return ticks.reduce((sum, each) => sum + Number(each), 0) / TICKS_PER_SECOND;
  } finally {
    const running = members.filter((member) => member.kill('SIGKILL'));
    await Promise.all(running.map((member) => once(member, 'exit')));
    rmSync(directory, { recursive: true, force: true });
  }
}

const version = execFileSync('etcd', ['--version'], { encoding: 'utf8' }).split('\n')[0]!;
// Validation builds the binary. The difference between two sweeps then leaves out loading and warming up.
await costOf(['bin/splitbrain.js', 'validate', 'examples/etcd/cluster.yaml']);
const [first, all] = [await simulate(2), await simulate(6)];
const [simulatedMs, nativeMs] = [(all.ms - first.ms) / 4 / SECONDS, (1000 * (await native())) / SECONDS];
const note = `${(simulatedMs / nativeMs).toFixed(1)} times native; ${Math.round(all.megabytes)} MB with the parent process`;
printTable(`three etcd servers, ${OPERATIONS_PER_SECOND} operations/s`, 'CPU ms/s', [
  { name: 'native', value: nativeMs, ofReference: null, target: '', note: version },
  { name: 'simulated', value: simulatedMs, ofReference: null, target: 'twice native', note },
]);
