import type { Problem } from '../../../scenario/text/problem.ts';
import { zeroField } from '../../../scenario/warnings/faults.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import { isControl } from '../../sweep/control-variants.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

type Kind = 'ignored-setting' | 'scenario-note' | 'probable-mistake' | 'control-fault' | 'empty-fault';

interface Found extends Finding<Kind> {
  readonly warning: Problem;
}

/** Repeats what the loader has said about the scenario, so that every report has it. */
export const loaderWarnings: Rule<Found> = {
  kinds: {
    'scenario-note': {
      when: 'The loader has a note on the scenario or on its protocol, which `validate` prints too.',
      severity: 'note',
    },
  },
  start: () => ({ finish }),
  word({ kind, warning: { message, suggestion, flag, base, file, line } }) {
    const place = `${flag === null ? '' : `${flag}: `}${base ? `${file}:${line}: ` : ''}`;
    const remedy = kind === 'empty-fault' ? 'Increase the value, or remove the fault' : (suggestion ?? NO_REMEDY);
    return { message: place + message, remedy: kind === 'control-fault' ? NO_REMEDY : remedy };
  },
};

function finish(totals: Totals): readonly Found[] {
  return (totals.scenario.warnings ?? []).map((warning) => {
    const kind = kindOf(warning, totals);
    const line = warning.flag === null ? (warning.base?.extendsLine ?? warning.line) : null;
    return { kind, code: 'scenario', isFromLoader: true, check: warning.check, line, warning };
  });
}

function kindOf({ code, isNote }: Problem, { scenario, swept }: Totals): Kind {
  if (code === 'ignored-setting') return code;
  if (code !== 'zero-fault') return isNote ? 'scenario-note' : 'probable-mistake';
  const areControls = scenario.faults.every((entry) => zeroField(entry) === null || isControl(scenario, entry, swept));
  return areControls ? 'control-fault' : 'empty-fault';
}
