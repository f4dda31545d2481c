import { UsageError } from '../../../options/usage-error.ts';

/** A user's model cannot be searched. The message includes the remedy, because the library shows nothing else. */
export class ModelError extends UsageError {}
