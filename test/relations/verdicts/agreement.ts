import { describe, expect, it } from 'vitest';
import type { Diagnostic } from '../../../src/core/runner/scenario-result.ts';
import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';
import { library } from '../../api/built.ts';
import { sharedWorker, withoutShrinking } from '../../api/shared-worker.ts';
import { type Cell, filesOf } from './table.ts';

/** These checks need more scenarios, because only those with a permanent crash or with final reads exercise them. */
const RARELY_EXERCISED = ['strong-completeness', 'reads-converge'];

function seedsFor({ kind, check }: Cell): number {
  const scenarios = RARELY_EXERCISED.includes(check) ? 30 : 8;
  return kind === 'native' ? scenarios : scenarios * SEEDS_PER_SCENARIO;
}

/** Defines the tests of the relation: what `run` rejects, `hunt FILE` and the gate reject too, and nothing else. */
export function testAgreement(cells: readonly Cell[]): void {
  const pool = sharedWorker();

  async function ran(file: string) {
    const { verdict, expectations, diagnostics } = (await library.run(file, { pool })).scenarios[0]!;
    const failed = expectations.filter((each) => each.verdict === 'fail');
    return {
      verdict,
      failed: failed.map(({ kind, name }) => (kind === 'never' ? kind : name)),
      warnings: warningsIn(diagnostics),
    };
  }

  /** A list of files is hunted by configuration, as in the gate. */
  async function hunted(target: string | readonly string[], seeds: number) {
    const report = await library.hunt(target, {
      pool,
      seeds,
      bail: true,
      ...withoutShrinking(),
    });
    const { verdict, failures, diagnostics, evidence } = report.configurations?.[0] ?? report;
    const exercised = Object.entries(evidence!.checks!).flatMap(([name, count]) => (count > 0 ? checkOf(name) : []));
    return { verdict, failed: Object.keys(failures).map(checkOf), warnings: warningsIn(diagnostics), exercised };
  }

  async function outcomesOf(cell: Cell, hasMistake: boolean) {
    const { calm, faulty } = filesOf(cell, hasMistake);
    const seeds = seedsFor(cell);
    return { run: await ran(faulty), hunt: await hunted(calm, seeds), gate: await hunted([faulty], seeds) };
  }

  describe.each(cells)('$check, declared by $declaredBy, in a node of the kind $kind', (cell) => {
    it('is reported by every command if the system has the mistake', async () => {
      const advice = expect.stringMatching(new RegExp(`To make this a failure, .*\\b${cell.check}\\b`));
      const wanted =
        cell.declaredBy === 'nobody'
          ? { verdict: 'pass', warnings: expect.arrayContaining([advice]) }
          : { verdict: 'fail', failed: [cell.check] };
      expect(await outcomesOf(cell, true)).toMatchObject({ run: wanted, hunt: wanted, gate: wanted });
    });

    it('is exercised, and passes without a warning, if the system is correct', async () => {
      const run = { verdict: 'pass', warnings: [] };
      const hunt = { ...run, exercised: expect.arrayContaining([cell.check]) };
      expect(await outcomesOf(cell, false)).toMatchObject({ run, hunt, gate: hunt });
    });
  });
}

/** A hunt calls a forbidden mark `never MARK`. */
function checkOf(name: string): string {
  return name.split(' ')[0]!;
}

function warningsIn(diagnostics: readonly Diagnostic[]): readonly string[] {
  return diagnostics.filter(({ severity }) => severity !== 'note').map(({ message }) => message);
}
