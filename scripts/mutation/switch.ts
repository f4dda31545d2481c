/** Mutated files call this global object to learn which mutant is active. */
export class MutantSwitch {
  private readonly active: string | undefined;
  private readonly reached = new Set<string>();

  constructor(active: string | undefined) {
    this.active = active;
  }

  isOn(id: string): boolean {
    if (this.active === undefined) this.reached.add(id);
    return id === this.active;
  }

  /** A test reaches a pure expression's mutant only if it has another value there, since it cannot fail otherwise. */
  choose(id: string, original: () => unknown, mutated: () => unknown): unknown {
    if (id === this.active) return mutated();
    const value = original();
    if (this.active !== undefined || this.reached.has(id)) return value;
    try {
      if (!Object.is(value, mutated())) this.reached.add(id);
    } catch {
      this.reached.add(id);
    }
    return value;
  }

  /** Returns the mutants that were reached since the last call. */
  takeReached(): string[] {
    const reached = [...this.reached];
    this.reached.clear();
    return reached;
  }
}
