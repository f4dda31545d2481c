// The servers of a scenario: their names, where they are, and which products they run.

/** A real product as one scenario has configured it. Its plugin adds the fields that only the plugin reads. */
export interface SystemInUse {
  /** Whether the system is the first role, which the scenario's clients contact. */
  readonly hasClients: boolean;
}

export interface ServerPlan {
  readonly name: string;
  /** The node's fixed role, or null if the protocol has no fixed roles. */
  readonly role: string | null;
  /** True if the node is not an initial member and is added by a fault. */
  readonly joins?: boolean;
}

/** The names of the nodes and clients in each region. */
export type Regions = Readonly<Record<string, readonly string[]>>;
