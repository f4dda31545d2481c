import { UsageError } from '../../../core/options/usage-error.ts';
import { ndjson } from '../../../report/reporters/ndjson.ts';
import { mermaid } from '../../../report/traces/mermaid.ts';
import { perfetto } from '../../../report/traces/perfetto.ts';
import { shiviz } from '../../../report/traces/shiviz.ts';
import { svg } from '../../../report/traces/svg.ts';
import { rowsWithin, type TraceFormat } from '../../../report/traces/trace-format.ts';
import { jsonLine } from './json-lines.ts';

/** The formats that `--trace-format` accepts. The first is the default. */
const traceFormats: readonly TraceFormat[] = [
  {
    name: ndjson.name,
    about: 'one JSON object per line',
    write: (trace, _setting, part) => rowsWithin(trace, part).values().map(jsonLine),
  },
  shiviz,
  perfetto,
  svg,
  mermaid,
];

/** Selects a format by name, or else from a part of the file name, as in `out.shiviz.log` or `out.svg`. */
export function traceFormat(name: string | undefined, file: string): TraceFormat {
  if (name === undefined) {
    const parts = file.toLowerCase().split('.');
    const isNamed = (format: TraceFormat) => format.extensions?.includes(parts.at(-1)!) ?? parts.includes(format.name);
    return traceFormats.find(isNamed) ?? traceFormats[0]!;
  }
  const format = traceFormats.find((each) => each.name === name);
  if (format !== undefined) return format;
  throw new UsageError(
    `Unknown trace format '${name}'.`,
    `Formats: ${traceFormats.map((each) => each.name).join(', ')}.`,
  );
}
