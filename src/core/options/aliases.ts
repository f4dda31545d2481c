import type { Field } from './fields.ts';

/** Returns the name of the entry that has `key` as its alias, or `key` itself if there is none. */
export function currentName(table: Readonly<Record<string, object>>, key: string): string {
  return aliasesOf(table).find(([, alias]) => alias === key)?.[0] ?? key;
}

/** Copies each value to its option's alias, so that code that uses the old name can still read it. */
export function withAliasedValues<Values extends object>(
  table: Readonly<Record<string, object>>,
  values: Values,
): Values {
  const given = values as Readonly<Record<string, unknown>>;
  const copies = aliasesOf(table).flatMap(([name, alias]) => (name in given ? [[alias, given[name]] as const] : []));
  return copies.length === 0 ? values : { ...values, ...Object.fromEntries(copies) };
}

/** The entries of a table that have an alias, as `[name, alias]`. The table may not have been validated yet. */
export function aliasesOf(table: Readonly<Record<string, object>>): readonly (readonly [string, string])[] {
  const aliases: (readonly [string, string])[] = [];
  for (const name of Object.keys(table)) {
    const alias = (table[name] as Partial<Field> | null)?.alias;
    if (typeof alias === 'string' && alias !== name) aliases.push([name, alias]);
  }
  return aliases;
}
