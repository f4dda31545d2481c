export const RUN_OR_HUNT = 'Run seeds instead: splitbrain run, or splitbrain hunt to search with random faults';

/** Thrown if a protocol or scenario cannot be explored. `advice` suggests an alternative. */
export class Unexplorable extends Error {
  readonly advice: string;

  constructor(why: string, advice: string) {
    super(why);
    this.advice = advice;
  }
}
