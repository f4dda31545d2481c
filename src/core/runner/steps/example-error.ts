/** The name under which a run is undecided because one of its steps does not apply. */
export const STEPS = 'steps';

/** Ends a run whose `given` state cannot occur, or one of whose `steps` cannot be taken. */
export class ExampleError extends Error {
  readonly field: 'given' | 'steps';

  constructor(field: ExampleError['field'], message: string) {
    super(message);
    this.field = field;
  }
}
