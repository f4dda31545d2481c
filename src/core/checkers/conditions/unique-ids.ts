import { whoIs } from '../../base/text/process-names.ts';
import { canonicalText } from '../../models/json.ts';
import { uniqueIdsModel } from '../../models/unique-ids.ts';
import { type Condition, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, operationsOf } from './operations.ts';

export const uniqueIds: Condition = {
  name: 'unique-ids',
  about: 'No ID is returned twice.',
  source: 'Maelstrom, doc/workloads.md, "Unique-ids"',
  model: uniqueIdsModel,
  refusal: (model) => (model.operations === uniqueIdsModel.operations ? null : 'it applies to unique-ids'),
  judge(history, model, options) {
    const first = new Map<string, ClientOperation>();
    for (const operation of operationsOf(history, model, options)) {
      if (!operation.ok) continue;
      const id = canonicalText(operation.raw ?? null);
      const earlier = first.get(id);
      if (earlier !== undefined) {
        const [one, other] = [earlier, operation].map(({ process }) => whoIs(history, process));
        const events = [earlier.call, earlier.end, operation.call, operation.end];
        return fails(`the ID ${id} was returned to ${one} and again to ${other}`, events);
      }
      first.set(id, operation);
    }
    return first.size < 2 ? undecided('fewer than 2 IDs were returned') : passes(`${first.size} IDs, all different`);
  },
};
