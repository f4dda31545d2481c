import { basename } from 'node:path';
import { inBothForms, invocation } from '../../../core/base/text/commands.ts';
import type { UsageError } from '../../../core/options/usage-error.ts';
import { defineProtocol } from '../../../core/protocol/define.ts';
import { diagnosticOf, IN_REASON } from '../../../core/runner/facts/facts.ts';
import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';
import { Sweep } from '../../../core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../core/scenario/index.ts';
import { Node } from '../../../core/sim/node.ts';
import { registryWith } from '../../../protocols/registry-with.ts';
import { quoted } from '../../../report/reproduce.ts';
import { InvalidScenarioError } from '../../load/select.ts';
import { MissingValueError } from '../secrets/placeholders.ts';

/** Returns the inconclusive result of a saved file that no longer loads, for example because a message was renamed. */
export function outdatedResult(file: string, error: UsageError): ScenarioResult {
  // Reporters need a scenario for every result, so an empty one represents the file.
  const protocol = defineProtocol<never, never>({
    name: 'unknown',
    about: 'The protocol of a scenario that could not be loaded.',
    nodes: 1,
    node: class extends Node {},
    receives: {},
    timers: {},
  });
  const text = JSON.stringify({ scenario: 'outdated', protocol: protocol.name, run: { seeds: 1 } });
  const [empty] = loadScenarios({ file, text, registry: registryWith([protocol]) }).scenarios;
  const sweep = new Sweep({ ...empty!, name: basename(file) }, { seedsArePartial: true });
  const message = error instanceof MissingValueError ? `${error.message} ${error.hint}` : whyOutdated(file, error);
  sweep.report(diagnosticOf({ kind: 'undecided', message, remedy: IN_REASON }));
  return sweep.finish();
}

function whyOutdated(file: string, error: UsageError): string {
  const problem = error instanceof InvalidScenarioError ? error.problems[0]! : error.message;
  const reason = `this regression file is outdated: ${problem.split('\n')[0]!.replace(/\.$/, '')}`;
  return inBothForms(
    () => `${reason}. Update or delete it. To see all errors: ${invocation.program} validate ${quoted(file)}`,
  );
}
