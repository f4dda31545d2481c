import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { withoutPause } from '../../../../src/core/runner/turns.ts';
import { loadSource } from '../../../../src/operations/load/load.ts';
import { Supervisor } from '../../../../src/programs/native/node/tracing/supervisor.ts';
import { FileNames } from '../../../../src/tools/hunt/crash-points/file-names.ts';
import { observedRun, type PointRun, playedRun } from '../../../../src/tools/hunt/crash-points/observed-run.ts';
import { recordOrigin } from '../../../../src/tools/hunt/crash-points/origins.ts';
import { pointsOf } from '../../../../src/tools/hunt/crash-points/points.ts';
import { PointScenarios } from '../../../../src/tools/hunt/crash-points/scenarios.ts';
import { compiled, isSupported } from '../../../programs/native/scenarios.ts';

const FOR_US = 100_000;

/** Each start copies what it finds in the mapping to a file, so any difference changes the hash of the payloads. */
const programWith = (extra: string) => `char *memory;
int copy;
void *work(void *unused) { memory[1]++; write(copy, memory, 8); return 0; }
void onSignal(int number) { memory[2]++; }
int main() {
  int file = open("mapped", O_RDWR | O_CREAT, 0644);
  pthread_t thread;
  copy = open("copy", O_RDWR | O_CREAT | O_APPEND, 0644);
  ftruncate(file, 8192);
  memory = mmap(0, 4096, PROT_READ, MAP_SHARED, file, 0);
  write(copy, memory, 8);
  mprotect(memory, 4096, PROT_READ | PROT_WRITE);
  memory = mremap(memory, 4096, 8192, MREMAP_MAYMOVE);
  ${extra}
  pthread_create(&thread, 0, work, 0);
  signal(SIGUSR1, onSignal);
  raise(SIGUSR1);
  if (fork() == 0) { work(0); _exit(0); }
  wait(0);
  pthread_join(thread, 0);
  msync(memory, 8192, MS_SYNC);
  memory[3]++;
  munmap(memory, 8192);
  msync(memory, 8192, MS_SYNC);
  fsync(copy);
}`;

function summaryOf(run: PointRun | null) {
  return run === null ? undefined : { ...run.result, metrics: null, outages: null };
}

async function recorded({ extra = '', watchesMappings = true } = {}) {
  const file = compiled(programWith(extra), { run: { for: '100ms', settle: '100ms', seed: 1 } });
  const subject = (
    await loadSource({ file, text: readFileSync(file, 'utf8') }, { overrides: [], bug: null, variant: null })
  ).subjects[0]!;
  const scenarios = PointScenarios.of(subject, { watchesMappings });
  const document = scenarios.with([], FOR_US, 0);
  const points = pointsOf('n1', withoutPause(observedRun(scenarios, document, true)).activity, new FileNames());
  const tapes = withoutPause(recordOrigin(subject, 1, { number: 0, document, firstFault: null, untilUs: FOR_US }));
  const launch = vi.spyOn(Supervisor.prototype, 'launch');
  const faults = [{ kill: 'n1' }, { crash: 'n1', unsynced: 'lost' }];
  return (seed = 1) =>
    points.flatMap(({ after, timeUs }) =>
      faults.map((fault) => {
        const attempt = scenarios.with([{ ...after, ...fault, for: '20ms' }], FOR_US, 0);
        const real = summaryOf(withoutPause(observedRun(scenarios, attempt, true, { seed })));
        const playback = tapes.playbackUntil('n1', timeUs, false);
        launch.mockClear();
        const played = summaryOf(withoutPause(playedRun(scenarios, attempt, true, { seed, playback })));
        return { real, played, launches: launch.mock.calls.length };
      }),
    );
}

afterEach(() => vi.restoreAllMocks());

describe.runIf(isSupported)('a run that plays a tape', () => {
  it('equals the run with real processes, and starts the program only after the fault', async () => {
    const runs = (await recorded())();
    expect(runs.length).toBeGreaterThan(20);
    for (const { real, played, launches } of runs) expect([played, launches]).toEqual([real, 1]);
  });

  it('has no result if its seed differs', async () => {
    for (const { played } of (await recorded())(2)) expect(played).toBeUndefined();
  });

  it.each([
    ['stores that nobody has watched', { watchesMappings: false }],
    [
      'a segment that survives a kill',
      { extra: 'memory[4] = ++*(char *)shmat(shmget(1, 1, IPC_CREAT | 0600), 0, 0);' },
    ],
  ])('has no result if it would miss %s', async (_, options) => {
    const runs = (await recorded(options))();
    expect(runs.some(({ played }) => played === undefined)).toBe(true);
    for (const { real, played = real } of runs) expect(played).toEqual(real);
  });
});
