// Stands in for `vitest`. Unlike `node:test`, it runs the body of a suite after the code around it, so that body may use
// a constant that is declared further down.
import { bodyIn, chainable } from './chainable.ts';
import { describe as describeAtOnce, test } from './runner.ts';
import { selected } from './selected.ts';
import { deferSuite } from './suites.ts';

const describeLater = chainable((...args) => deferSuite(() => bodyIn(args)?.(test)));

/** A scenario's program has no later phase. It must enter its suites to find out that they contain tests. */
export const describe = selected === undefined ? describeAtOnce : describeLater;

export * from './runner.ts';
export { describe as suite };
