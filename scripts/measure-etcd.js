// Measures the failover time of a real etcd cluster on loopback, for comparison with `preset: etcd` (docs/evidence/fidelity.md):
//   node scripts/measure-etcd.js [--etcd PATH] [--members 3] [--election-timeout 1000] [--trials 100] [--signal SIGKILL]
// Each trial signals the leader, waits until a different member logs that it became leader, and restarts the stopped member.
// Progress goes to stderr and the result to stdout, as JSON. This script does not run in CI.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

const { values } = parseArgs({
  options: {
    etcd: { type: 'string', default: 'etcd' },
    members: { type: 'string', default: '3' },
    'election-timeout': { type: 'string', default: '1000' },
    trials: { type: 'string', default: '100' },
    signal: { type: 'string', default: 'SIGKILL' },
  },
});

function refuse(message) {
  console.error(message);
  process.exit(2);
}

function integer(flag, least) {
  const number = Number(values[flag]);
  return Number.isInteger(number) && number >= least ? number : refuse(`--${flag}: expected an integer from ${least}`);
}

const size = integer('members', 3);
const timeout = integer('election-timeout', 500);
const trials = integer('trials', 1);
if (!['SIGKILL', 'SIGTERM'].includes(values.signal)) refuse('--signal: expected SIGKILL or SIGTERM');
const version = spawnSync(values.etcd, ['--version'], { encoding: 'utf8' }).stdout?.split('\n')[0];
if (!version) refuse(`Cannot run '${values.etcd}'. Install etcd 3.4 or later, or pass its path with --etcd.`);

/** Free loopback URLs. All ports are held open together so that they differ. */
async function freeUrls(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const urls = servers.map((server) => `http://127.0.0.1:${server.address().port}`);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return urls;
}

const urls = await freeUrls(2 * size);
const members = Array.from({ length: size }, (_, index) => ({
  name: `m${index + 1}`,
  peerUrl: urls[2 * index],
  clientUrl: urls[2 * index + 1],
  child: null,
  isReady: false,
}));
const directory = mkdtempSync(join(tmpdir(), 'measure-etcd-'));
/** The latest election, timed by etcd's own log so that a delay in this script does not count. */
let elected = null;

function start(member) {
  const flags = {
    name: member.name,
    'data-dir': join(directory, member.name),
    'listen-peer-urls': member.peerUrl,
    'initial-advertise-peer-urls': member.peerUrl,
    'listen-client-urls': member.clientUrl,
    'advertise-client-urls': member.clientUrl,
    'initial-cluster': members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(','),
    'election-timeout': timeout,
    // The default since etcd 3.5.
    'pre-vote': true,
    logger: 'zap',
  };
  const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
  member.isReady = false;
  member.child = spawn(values.etcd, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  createInterface({ input: member.child.stderr }).on('line', (line) => {
    if (line.includes('became leader at term')) elected = { member, at: Date.parse(JSON.parse(line).ts) };
    if (line.includes('published local member')) member.isReady = true;
  });
}

async function waitUntil(what, isDone) {
  const deadline = Date.now() + 60_000 + 20 * timeout;
  while (!isDone()) {
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${what}.`);
    await sleep(50);
  }
}

async function trial() {
  await waitUntil('all members to join', () => members.every(({ isReady }) => isReady));
  // A restarted member skips most of its first election timeout. The random part varies the phase of the heartbeat.
  await sleep(timeout * (1 + Math.random() / 2));
  const leader = elected.member;
  const exited = once(leader.child, 'exit');
  const signalledAt = Date.now();
  leader.child.kill(values.signal);
  await waitUntil('a new leader', () => elected.member !== leader);
  const failover = elected.at - signalledAt;
  await exited;
  start(leader);
  return failover;
}

process.on('exit', () => {
  for (const { child } of members) child?.kill('SIGKILL');
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));

for (const member of members) start(member);
const failoverMs = [];
while (failoverMs.length < trials) {
  failoverMs.push(await trial());
  console.error(`trial ${failoverMs.length} of ${trials}: ${failoverMs.at(-1)} ms`);
}
failoverMs.sort((a, b) => a - b);
const percentile = (fraction) => failoverMs[Math.ceil(fraction * trials) - 1];
const setup = { version, members: size, electionTimeoutMs: timeout, signal: values.signal };
const machine = { cores: availableParallelism(), loadAverage: loadavg()[2] };
console.log(JSON.stringify({ setup, machine, p50: percentile(0.5), p90: percentile(0.9), failoverMs }));
process.exit(0);
