/**
 * Implements the `watch` option. Like a watch on a key in etcd or ZooKeeper, this class detects changes so that they
 * can be reported before the next ping is due.
 */
export class Watch {
  private reported = '';

  /** Returns true if these values differ from the values passed in the previous call. */
  hasChanged(...values: readonly unknown[]): boolean {
    const previous = this.reported;
    this.reported = JSON.stringify(values);
    return this.reported !== previous;
  }
}
