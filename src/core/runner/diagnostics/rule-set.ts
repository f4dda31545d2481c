import { assert } from '../../base/assert.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type Row, type Scope, table } from '../../verdicts/table.ts';
import type { Diagnostic } from '../diagnostic.ts';
import { diagnosticWith } from '../facts/facts.ts';
import type { RunResult } from '../run-result.ts';
import { whichSeeds } from '../sweep/wording.ts';
import type { AnyRule, Finding, Tally } from './rule.ts';

const sharedKinds: Readonly<Record<string, Row>> = table;

/** Applies a list of rules to the runs of one scenario. */
export class RuleSet<Input> {
  private readonly scenario: Scenario;
  private readonly started: readonly { readonly rule: AnyRule<Input>; readonly tally: Tally<Finding<string>, Input> }[];

  constructor(rules: readonly AnyRule<Input>[], scenario: Scenario) {
    this.scenario = scenario;
    this.started = rules.map((rule) => ({ rule, tally: rule.start(scenario) }));
  }

  add(run: RunResult): void {
    for (const { tally } of this.started) tally.add?.(run);
  }

  /** Returns the diagnostics in the order of the rules. This is the only place where a finding gets its words. */
  finish(totals: Input & { readonly scope: Scope }, whichRuns = whichSeeds): readonly Diagnostic[] {
    const context = { scenario: this.scenario, whichRuns };
    return this.started.flatMap(({ rule, tally }) =>
      tally.finish(totals).map((finding) => {
        const row = rule.kinds?.[finding.kind] ?? sharedKinds[finding.kind];
        assert(row !== undefined, `the kind '${finding.kind}' is in core/verdicts/table.ts or in its rule's kinds`);
        const scope = rule.isFinal && totals.scope === 'part' ? 'whole' : totals.scope;
        return diagnosticWith(row, { ...finding, ...rule.word(finding, context) }, scope);
      }),
    );
  }
}
