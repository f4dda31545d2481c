/** An error in a user's protocol file. The caller adds the position in the scenario that names the file. */
export class CustomProtocolError extends Error {
  /** The path as written in the scenario. */
  readonly path: string;

  constructor(path: string, message: string) {
    super(message);
    this.name = 'CustomProtocolError';
    this.path = path;
  }
}
