/**
 * The public API for writing protocols and running scenarios from a program.
 *
 *     import { defineProtocol, Node } from 'splitbrain';
 */
import * as scenarios from '../scenario/index.js';
import { checked, kinds } from './checked.js';

export { protocols } from '../protocols/registry.js';
export * from './core.js';

/** Returns the registry of all built-in definitions, plus an optional custom protocol. */
export const defaultRegistry = checked('defaultRegistry', scenarios.defaultRegistry, { custom: kinds.recordOrNone });
