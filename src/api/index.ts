/**
 * The public API for writing protocols and running scenarios from a program.
 *
 *     import { defineProtocol, Node } from 'splitbrain';
 */
import * as registries from '../operations/default-registry.js';
import { checked, kinds } from './checked.js';

export { protocols } from '../protocols/registry.js';
export * from './core.js';

/** Returns the registry of all built-in definitions, plus an optional custom protocol. */
export const defaultRegistry = checked('defaultRegistry', registries.defaultRegistry, { custom: kinds.recordOrNone });
