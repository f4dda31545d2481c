import type { WorkloadDefinition } from '../../../workloads/workload.ts';
import type { Scenario } from '../../scenario.ts';
import { CommandError, isVerb, unknown } from '../../text/step-syntax.ts';
import { isLiteral, literalOf, plain, scalarOf } from './request-values.ts';

/**
 * Reads the words that follow the operation in a `request` command. The workload supplies whatever they omit, and a
 * word that has no place in the operation is an error.
 *
 * @param count the number of this request among those of all commands
 * @throws CommandError
 */
export function argumentsOf(
  f: string,
  words: readonly string[],
  scenario: Scenario,
  count: number,
): { readonly key?: string; readonly value?: unknown } {
  const workload = scenario.clients.workload!;
  const { model } = workload;
  if (words.length === 0) return {};
  const { rest, ...key } = model.perKey ? withKey(words) : { rest: words };
  const sample = sampleOf(f, workload);
  if (rest.length === 0) {
    if (sample != null && Number.isFinite(Number(words[0])))
      throw new CommandError(`'${words[0]}' would be the key. Name the key first, as in '${f} x1 ${words[0]}'.`);
    return key;
  }
  const value = transactionOf(f, rest, scenario, count) ?? valueOfWords(rest, sample);
  const problem = model.problemWith?.({ f, key: '', ...key, value }) ?? null;
  if (problem !== null) throw new CommandError(`Invalid value '${rest.join(' ')}': ${problem}.`);
  if (sample === null && model.operations[f]?.readOnly === true)
    throw new CommandError(`Unexpected word '${rest[0]}': ${f} takes no value.`);
  return { ...key, value };
}

/** Returns a value that the workload would give the operation, or null if it gives none. */
function sampleOf(f: string, workload: WorkloadDefinition): unknown {
  return workload.draw(f, 'x1', { unique: 1, known: null, client: 'c1', keys: 1, chance: 0 }).value ?? null;
}

/** Timelines put an equals sign between the key and the value. */
function withKey(words: readonly string[]): { readonly key: string; readonly rest: readonly string[] } {
  const [, key, sign, rest] = /^([^\s=]*)\s*(=?)\s*(.*)$/.exec(words.join(' '))!;
  if (key === '') throw new CommandError("Expected a key before '='.");
  if (sign !== '' && rest === '') throw new CommandError("Expected a value after '='.");
  return { key: plain(key!, 'key'), rest: rest === '' ? [] : rest!.split(' ') };
}

/** Returns the value of an operation that updates the named participants, or undefined if it has another notation. */
function transactionOf(
  f: string,
  words: readonly string[],
  { protocol, nodes, clients }: Scenario,
  count: number,
): unknown {
  const participants = nodes.filter(({ role }) => role === protocol.countedRole).map(({ name }) => name);
  if (protocol.examples?.transaction === undefined || isLiteral(words[0]!) || isField(words[0]!)) return undefined;
  const last = Number(words.at(-1));
  const amount = words.length > 1 && Number.isFinite(last) ? last : null;
  const named = (amount === null ? words : words.slice(0, -1)).map((name) =>
    participants.includes(name) ? participants.indexOf(name) : unknown('participant', name, participants),
  );
  // Generated operations write positive numbers.
  const unique = clients.stepClients ? count : -count;
  const built = protocol.examples.transaction({ f, named, participants: participants.length, amount, unique });
  if ('problem' in built) throw new CommandError(built.problem);
  return built.value;
}

const isField = (word: string) => /^[^=]+=[^=]+$/.test(word);

/** `5` and `red` are single values, `1 2` is a list, and `from=a to=b` is a map. */
function valueOfWords(words: readonly string[], sample: unknown): unknown {
  if (isLiteral(words[0]!)) return literalOf(words.join(' '));
  if (words.length === 1) return scalarOf(words[0]!);
  if (words.every(isField)) {
    return Object.fromEntries(words.map((word) => word.split('=')).map(([name, text]) => [name, scalarOf(text!)]));
  }
  const items = words.map(scalarOf);
  // Words of different kinds, as in `write x to 4`, are more likely a sentence than a list.
  const isMixed = !Array.isArray(sample) && items.some((item) => typeof item !== typeof items[0]);
  const stray = words.find(isVerb) ?? (isMixed ? words.find((_, at) => typeof items[at] !== 'number') : undefined);
  if (stray === undefined) return items;
  throw new CommandError(`Unexpected word '${stray}'. If the value is a list, write [${words.join(' ')}].`);
}
