import { whoIs } from '../../base/text/process-names.ts';
import { echoModel } from '../../models/echo.ts';
import { canonicalText, isRecord } from '../../models/json.ts';
import { type Condition, fails, passes, undecided } from './condition.ts';
import { operationsOf } from './operations.ts';

export const echoes: Condition = {
  name: 'echoes',
  about: 'Every echo returns the value that was sent.',
  source: 'Maelstrom, src/maelstrom/workload/echo.clj',
  model: echoModel,
  refusal: (model) => (model.operations === echoModel.operations ? null : 'it applies to echo'),
  judge(history, model, options) {
    let count = 0;
    for (const { ok, asked, raw = null, process, call, end } of operationsOf(history, model, options)) {
      if (!ok) continue;
      count += 1;
      const sent = canonicalText(asked);
      // Maelstrom records the whole response body.
      const returned = canonicalText(isRecord(raw) && 'echo' in raw ? raw['echo']! : raw);
      if (returned === sent || canonicalText(raw) === sent) continue;
      return fails(`${whoIs(history, process)} sent ${sent} but received ${returned}`, [call, end]);
    }
    return count === 0 ? undecided('no echo succeeded') : passes(`${count} echoed correctly`);
  },
};
