/** Parses scenario files into validated scenarios or a list of problems. */

export { customProtocolPath, type Loaded, type LoadInput, loadScenarios } from './load.ts';
export type { Registry } from './registry.ts';
export { type Document, documentOf } from './text/document.ts';
export { formatProblem } from './text/frame.ts';
