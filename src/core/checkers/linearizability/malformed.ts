/** Thrown for a history that real clients could not have recorded. `event` is the index of the first invalid event. */
export class MalformedHistory extends Error {
  readonly event: number;

  constructor(event: number, message: string) {
    super(message);
    this.name = 'MalformedHistory';
    this.event = event;
  }
}
