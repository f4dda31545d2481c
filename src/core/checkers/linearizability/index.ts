export { checkLinearizability } from './check.js';
export { failedWriteOf } from './explanation/failed-write.js';
export { MalformedHistory } from './malformed.js';
export type {
  LinearizabilityOptions,
  LinearizabilityResult,
  LinearizabilityViolation,
  Standing,
  Witness,
} from './result.js';
