/** An entry of the log `store`, in which an async program keeps its `node.disk`. A write without a value deletes the key. */
export interface KeyWrite {
  readonly key: string;
  readonly value?: unknown;
}
