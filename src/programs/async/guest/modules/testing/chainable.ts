// The ways in which a test or a suite can be written.

export type Action = (...args: unknown[]) => unknown;
type Table = [rows: readonly unknown[], ...cells: unknown[]];

export const bodyIn = (args: readonly unknown[]) =>
  args.findLast((each) => typeof each === 'function') as Action | undefined;

/** Returns the rows of an array, or of a template whose first line names the columns. */
function rowsOf([rows, ...cells]: Table): readonly unknown[] {
  if (cells.length === 0) return rows;
  const names = String(rows[0]).split('|');
  const nextRow = () => Object.fromEntries(names.map((name) => [name.trim(), cells.shift()]));
  return Array.from({ length: cells.length / names.length }, nextRow);
}

/** Wraps a function so that it accepts any chained modifier, such as `it.skip`, `it.each(rows)` or `it.extend({})`. */
export function chainable(action: Action): Action {
  const forRows = (table: Table, spreads: boolean): Action => {
    return (...args) => rowsOf(table).map((row) => action(() => bodyIn(args)?.(...(spreads ? [row].flat() : [row]))));
  };
  const get = (_: Action, key: string) => (key in action || key === 'then' ? Reflect.get(action, key) : chain);
  const chain: Action = new Proxy(action, { get });
  for (const name of ['skipIf', 'runIf', 'extend', 'override', 'scoped']) Reflect.set(action, name, () => chain);
  return Object.assign(chain, {
    each: (...table: Table) => forRows(table, table[0].every(Array.isArray)),
    for: (...table: Table) => forRows(table, false),
  });
}
