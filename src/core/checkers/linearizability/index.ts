export { checkLinearizability } from './check.ts';
export { failedWriteOf } from './explanation/failed-write.ts';
export { MalformedHistory } from './malformed.ts';
export type {
  LinearizabilityOptions,
  LinearizabilityResult,
  LinearizabilityViolation,
  Standing,
  Witness,
} from './result.ts';
