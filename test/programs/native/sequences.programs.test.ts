/** Runs generated sequences of calls on Linux and in the simulator, and shrinks a sequence whose results differ. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { find, isSupported, replayIn, scenario } from './scenarios.ts';

/** Steps in the notation of sequences.c. */
type Sequence = readonly string[];

interface Family {
  readonly kind: 'tcp' | 'udp' | 'unix' | 'file';
  readonly hasTwoNodes?: boolean;
  /** Most sequences begin with these steps, so that they reach interesting states. */
  readonly opening: Sequence;
  /** The calls for each slot. A call that is listed twice is twice as likely. */
  readonly calls: readonly string[];
}

const TRANSFERS = 'send send recv recv shutdown poll poll error unread peer';
const STREAMS = {
  opening: ['listen 0 0 0', 'connect 2 0 0', 'accept 0 0 0'],
  calls: [
    'listen accept accept shutdown poll',
    `${TRANSFERS} close linger`,
    `${TRANSFERS} connect connect renew linger disconnect`,
  ],
};
const FILES =
  'open close write pwrite append read pread pread seek truncate allocate stat rename link unlink flock lock';
const MAPPINGS = 'mmap munmap mremap mprotect msync store store load load pwrite pread truncate open close flock';
const TWO_FILES = ['open 0 0 0', 'open 1 0 0', 'write 0 5 0'];

const FAMILIES: Readonly<Record<string, Family>> = {
  'TCP on one node': { kind: 'tcp', ...STREAMS },
  'TCP between two nodes': { kind: 'tcp', hasTwoNodes: true, ...STREAMS },
  'Unix sockets': { kind: 'unix', ...STREAMS },
  UDP: { kind: 'udp', opening: ['connect 2 0 0'], calls: [TRANSFERS, 'poll', `${TRANSFERS} connect disconnect renew`] },
  files: { kind: 'file', opening: TWO_FILES, calls: [FILES, FILES] },
  mappings: { kind: 'file', opening: [...TWO_FILES, 'mmap 0 1 0', 'mmap 1 2 1'], calls: [MAPPINGS, MAPPINGS] },
};

function sequencesOf({ opening, calls }: Family): fc.Arbitrary<Sequence> {
  const choices = calls.flatMap((names, slot) => names.split(' ').map((name) => `${name} ${slot}`));
  const step = fc.tuple(fc.constantFrom(...choices), fc.nat(5), fc.nat(5)).map((parts) => parts.join(' '));
  const start = fc.constantFrom<Sequence>(opening, opening, opening, []);
  return fc.tuple(start, fc.array(step, { minLength: 8, maxLength: 20 })).map((parts) => parts.flat());
}

function withResults(sequences: readonly Sequence[], lines: readonly string[]): readonly string[] {
  const steps = sequences.map((sequence) => [...sequence]);
  for (const [sequence, ...results] of lines.map((line) => line.split(' ')))
    for (const [step, result] of results.map((each) => each.split('=')))
      steps[Number(sequence)]![Number(step)] += ` = ${result}`;
  return steps.map((each) => each.join('\n'));
}

describe.runIf(isSupported && find('gcc'))('generated sequences have the same results as on Linux', () => {
  const pool = new library.WorkerPool({ size: 1 });
  let program: string;
  beforeAll(() => {
    program = join(mkdtempSync(join(tmpdir(), 'splitbrain-')), 'sequences');
    execFileSync('gcc', [join(import.meta.dirname, 'sequences.c'), '-o', program]);
    return () => rmSync(dirname(program), { recursive: true });
  });
  afterAll(() => pool.close());

  async function differences({ kind, hasTwoNodes }: Family, sequences: readonly Sequence[]) {
    const input = sequences.map((steps) => `${kind} ${steps.length} ${steps.join(' ')}\n`).join('');
    const command = ['./sequences', 'input'];
    const roles = hasTwoNodes ? { server: [...command, 'server'], client: [...command, 'client'] } : { both: command };
    const run = { for: '100000s', tests: Object.keys(roles) };
    const file = scenario(roles, { files: { input }, protocol: { stalls: false }, run });
    copyFileSync(program, join(dirname(file), 'sequences'));
    const { log, verdict } = await replayIn(pool)(file);
    expect(verdict).toBe('pass');
    const output = execFileSync(program, [join(dirname(file), 'input')], {
      cwd: temporaryDirectory(),
      encoding: 'utf8',
    });
    const onLinux = withResults(sequences, output.split('\n'));
    expect(onLinux.at(-1)).toContain(' = ');
    return withResults(sequences, log)
      .map((simulated, index) => ({ sequence: sequences[index]!, simulated, real: onLinux[index] }))
      .filter(({ simulated, real }) => simulated !== real);
  }

  it.each(Object.entries(FAMILIES))('for %s', async (_, family) => {
    const sequences = await fc.sample(fc.noBias(sequencesOf(family)), { seed: 1, numRuns: sized(150, 2000) });
    let found = await differences(family, sequences);
    // A busy machine can delay a real packet, so only a difference that repeats counts.
    if (found.length > 0)
      found = await differences(
        family,
        found.map(({ sequence }) => sequence),
      );
    let [smallest] = found;
    while (smallest !== undefined && smallest.sequence.length > 1) {
      const { sequence } = smallest;
      const prefixes = sequence.slice(1).map((_, index) => sequence.slice(0, index + 1));
      const [smaller] = await differences(family, [
        ...prefixes,
        ...sequence.map((_, index) => sequence.toSpliced(index, 1)),
      ]);
      if (smaller === undefined) break;
      smallest = smaller;
    }
    expect(smallest?.simulated, `${found.length} sequences differ`).toBe(smallest?.real);
  });
});
