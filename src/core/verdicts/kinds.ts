import type { FactKind, table } from './table.ts';

export type InconclusiveKind = {
  [Kind in FactKind]: (typeof table)[Kind]['severity'] extends 'inconclusive' ? Kind : never;
}[FactKind];

/** The kinds of fact that need no remedy. */
export type RemarkKind = Exclude<FactKind, InconclusiveKind>;
