import { Buffer, inspectBuffer } from './buffer.ts';
import { current } from './state.ts';

const MAX_DEPTH = 3;
const MAX_ITEMS = 100;

/** Formats a value on one line. Node's own formatter differs between versions and is missing in browsers. */
export function inspect(value: unknown, depth = 0): string {
  if (typeof value === 'string') return depth === 0 ? value : `'${value}'`;
  if (typeof value === 'function') return `[Function: ${value.name || '(anonymous)'}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Error) return `${value.name}: ${value.message}`;
  if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
  if (value instanceof RegExp || value instanceof URL) return String(value);
  if (value instanceof Buffer) return inspectBuffer.call(value as Buffer);
  const isList = Array.isArray(value) || value instanceof Set || value instanceof Uint8Array;
  if (depth >= MAX_DEPTH) return isList ? '[Array]' : '[Object]';
  const items: readonly unknown[] = isList || value instanceof Map ? [...value] : Object.entries(value);
  const parts = items.slice(0, MAX_ITEMS).map((item) => {
    if (isList) return inspect(item, depth + 1);
    const [key, field] = item as readonly unknown[];
    return `${inspect(key, typeof key === 'string' ? 0 : depth + 1)}: ${inspect(field, depth + 1)}`;
  });
  if (items.length > MAX_ITEMS) parts.push(`… ${items.length - MAX_ITEMS} more`);
  const [open, close] = isList ? '[]' : '{}';
  return parts.length === 0 ? `${open}${close}` : `${open} ${parts.join(', ')} ${close}`;
}

function format([first, ...rest]: unknown[]): string {
  const head =
    typeof first === 'string' && rest.length > 0
      ? first.replace(/%[sdifjoO%]/g, (code) => (code === '%%' ? '%' : rest.length > 0 ? inspect(rest.shift()) : code))
      : first;
  return [head, ...rest].map((value) => inspect(value)).join(' ');
}

/** Records one line of output in the trace. */
export function print(text: string): void {
  current.port.observe({ kind: 'console:output', text });
}

const log = (...values: unknown[]) => print(values.length === 0 ? '' : format(values));
const PRINTING = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'table', 'group', 'groupCollapsed'];
const SILENT = ['groupEnd', 'time', 'timeEnd', 'timeLog', 'count', 'countReset', 'clear'];

export const console = {
  ...Object.fromEntries(PRINTING.map((name) => [name, log])),
  ...Object.fromEntries(SILENT.map((name) => [name, () => {}])),
  assert(condition: unknown, ...values: unknown[]) {
    if (condition) return;
    log('Assertion failed', ...values);
    // Node only prints the message. The simulation also ends the run, so that a test with a failed assertion cannot
    // pass.
    current.fatal ??= { error: new Error(`console.assert failed${values.length === 0 ? '' : `: ${format(values)}`}`) };
  },
};
