import { stringifyExact } from '../../core/models/exact-json.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { LogFlags } from './flags.ts';

/** Yields the lines that `--log-stderr`, `--log-net-send` and `--log-net-recv` select from a trace. */
export function* logLines(trace: readonly TraceRow[], flags: LogFlags): Generator<string> {
  for (const { timeUs, kind, node, text, from, to, message } of trace) {
    const time = `${(timeUs / 1e6).toFixed(6)}s`;
    if (kind === 'console:output' && flags.logStderr) yield `${time} ${node} ${text}`;
    if ((kind === 'send' && flags.logNetSend) || (kind === 'deliver' && flags.logNetRecv)) {
      const { body = message } = message as { readonly body?: unknown };
      yield `${time} ${kind === 'send' ? 'send' : 'recv'} ${from} → ${to} ${stringifyExact(body)}`;
    }
  }
}
