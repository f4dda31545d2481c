import * as C from './constants.ts';

export type Constant = keyof typeof C;

/** For declarations, which list constants by name so that reports and `explain system-calls` can show them. */
export const CONSTANTS: Readonly<Record<Constant, number>> = C;
