/** The answer to a question about a worked example, as plain data. Reporters only lay it out. */
export interface Answer {
  /** `yes` if something was shown to be possible, `no` if nothing is, and `unknown` if the answer is incomplete. */
  readonly kind: 'yes' | 'no' | 'unknown';
  /** The answer in a sentence or two, including every default on which a "cannot" depends. */
  readonly answer: string;
  /** The evidence, with one line for each fact. */
  readonly reason: readonly string[];
  /** What was filled in, ignored or held fixed. */
  readonly assumptions: readonly string[];
  /** The state that the question is about. The first row has the headings, and each other row is a server. */
  readonly state: readonly (readonly string[])[];
  /** For a question about outcomes, whether each of them can occur. The value is null if the search left it open. */
  readonly outcomes?: readonly { readonly outcome: string; readonly isPossible: boolean | null }[];
}
