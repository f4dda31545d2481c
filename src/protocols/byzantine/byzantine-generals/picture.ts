import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import type { Letter, Plan } from './messages.ts';

const colours: Readonly<Record<Plan, number>> = { attack: 2, retreat: 1 };

const planOf = (letter: Letter | Plan): Plan => (typeof letter === 'string' ? letter : planOf(letter.content));

export const generalsPicture: PictureDefinition<{ readonly decision: Plan | null }> = {
  timers: ['Order', 'Decision'],
  node({ role, status }) {
    const { decision } = status!;
    if (decision === null) return { text: role };
    return { text: `${role}: ${decision}`, colour: colours[decision], isHighlighted: true };
  },
  message({ plan, letter }) {
    const order = (plan ?? letter) as Plan | Letter | undefined;
    return order === undefined ? {} : { text: planOf(order), colour: colours[planOf(order)] };
  },
  cluster: () => ({
    draw(nodes) {
      const loyal = nodes.filter(({ role, isByzantine }) => role === 'lieutenant' && !isByzantine);
      const count = (plan: Plan) => loyal.filter(({ status }) => status?.decision === plan).length;
      const [attack, retreat] = [count('attack'), count('retreat')];
      const colour = attack > 0 && retreat > 0 ? 'bad' : 'plain';
      return {
        headline: { text: `${attack} attack, ${retreat} retreat`, colour },
        detail: 'among the loyal lieutenants',
      };
    },
  }),
};
