import type { Model } from '../../core/models/model.ts';
import { isBuiltIn } from '../../core/models/origin.ts';
import { CHECKING_REFUSALS } from './no-success.ts';
import type { CheckOptions } from './options.ts';

const IGNORING_INITIAL = ['constant-total', 'eventual-convergence', 'monotonic-writes'];
/** These conditions cannot interpret the state of a user's model. */
const NEEDING_BUILT_IN_MODEL = ['counter-bounds', 'set-full', 'every-element'];

/** Returns a remark for each option that none of the checked conditions uses. */
export function unusedOptions(options: CheckOptions, conditions: readonly string[], model: Model): string[] {
  const { fail, witness, initial } = options;
  const noEffect = (option: string) => `${option} has no effect on ${conditions.join(' or ')}`;
  const remarks: string[] = [];
  if (fail === 'observed' && !conditions.some((name) => CHECKING_REFUSALS.includes(name)))
    remarks.push(`${noEffect('--fail observed')}. It applies only to ${CHECKING_REFUSALS.join(' and ')}.`);
  if (witness && !conditions.includes('linearizable'))
    remarks.push(`${noEffect('--witness')}. Only linearizable has a witness.`);
  const remedy = conditions.includes('constant-total') ? 'Use --total instead' : 'To use it, check linearizable';
  const ignoring = isBuiltIn(model) ? IGNORING_INITIAL : [...IGNORING_INITIAL, ...NEEDING_BUILT_IN_MODEL];
  if (initial !== undefined && conditions.every((name) => ignoring.includes(name)))
    remarks.push(`${noEffect('--initial')}. ${remedy}.`);
  return remarks;
}
