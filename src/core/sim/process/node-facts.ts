/** Something that a node has shown, which the report must mention. `kind` is a row of the table of verdicts. */
export interface NodeFact {
  readonly kind: 'restarted' | 'excused-exit' | 'short-timeout' | 'unread-assertions' | 'silent-sdk';
  /** What the fact is about. */
  readonly property: string;
  readonly message: string;
}

/** A program's failure. */
export interface ProgramFailure {
  readonly message: string;
  /** The line that tells it apart from other failures. */
  readonly cause?: string | undefined;
}

/** Keeps the first fact of each kind about each subject. Facts do not affect the run. */
export class NodeFacts {
  readonly all: NodeFact[] = [];

  add(fact: NodeFact): void {
    if (!this.all.some(({ kind, property }) => kind === fact.kind && property === fact.property)) this.all.push(fact);
  }
}
