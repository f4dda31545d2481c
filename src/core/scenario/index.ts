/** Parses scenario files into validated scenarios or a list of problems. */

export { customProtocolPath, type Loaded, type LoadInput, loadScenarios } from './load.js';
export type { Registry } from './registry.js';
export { type Document, documentOf } from './text/document.js';
export { formatProblem } from './text/frame.js';
