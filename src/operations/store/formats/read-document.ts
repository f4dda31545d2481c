import * as v from 'valibot';
import { UsageError } from '../../../core/options/usage-error.ts';
import { withHome } from '../../../io/home.ts';
import { readText } from '../../../io/text-file.ts';

export const count = v.pipe(v.number(), v.safeInteger('a whole number'), v.minValue(0));

/** `--set`, `--bug` and `--variant`, as artifacts and shard reports store them. */
export const changesSchema = v.object({
  overrides: v.array(v.object({ path: v.string(), value: v.string() })),
  bug: v.nullable(v.string()),
  variant: v.nullable(v.string()),
});

const configFile = v.object({
  path: v.string(),
  values: v.record(v.string(), v.nullable(v.union([v.string(), v.number(), v.boolean()]))),
  warning: v.optional(v.object({ message: v.string(), suggestion: v.string() })),
});

export const sourceSchema = v.object({
  file: v.string(),
  text: v.string(),
  files: v.optional(
    v.object({ bases: v.array(v.object({ path: v.string(), text: v.string() })), configs: v.array(configFile) }),
  ),
});

/** @throws UsageError if the file is missing or is not JSON */
export function readJson(file: string, ifEmpty = 'The file is empty.'): unknown {
  const text = readText(file);
  try {
    return JSON.parse(text, text.includes('"~/') ? withHomeInFiles : undefined);
  } catch (error) {
    const hint = text.trim() === '' ? ifEmpty : 'Was it truncated, or edited by hand?';
    throw new UsageError(`${file} is not JSON: ${(error as Error).message}.`, hint);
  }
}

function withHomeInFiles(key: string, value: unknown): unknown {
  if (key === 'paths' && v.is(v.array(v.string()), value)) return value.map(withHome);
  return key === 'file' && typeof value === 'string' ? withHome(value) : value;
}

/** @throws UsageError naming the first field of the document that does not fit the schema */
export function parseDocument<Output>(
  schema: v.GenericSchema<unknown, Output>,
  document: unknown,
  file: string,
  hint: string,
): Output {
  const result = v.safeParse(schema, document, { abortEarly: true, message: ({ expected }) => expected ?? 'valid' });
  if (result.success) return result.output;
  const [issue] = result.issues;
  const problem =
    issue.input === undefined ? 'is missing' : `is ${issue.received.slice(0, 60)}; expected ${issue.message}`;
  throw new UsageError(`${file} is corrupted: ${v.getDotPath(issue) ?? 'its content'} ${problem}.`, hint);
}
