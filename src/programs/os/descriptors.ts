import { fail } from './errno.ts';

/** An open file, socket, pipe or event. Several descriptors, also in different processes, can refer to one. */
export interface Description {
  /** Only `retain` and `release` change this count. */
  references: number;
  /** Called when the last reference has been released. */
  close(): void;
}

export function retain(description: Description): void {
  description.references += 1;
}

export function release(description: Description): void {
  if (description.references <= 0) throw new Error('a description was released more often than it was retained');
  description.references -= 1;
  if (description.references === 0) description.close();
}

/** The descriptors of one process. */
export class DescriptorTable<Open extends Description = Description> {
  /** Every descriptor is lower than this number, which Linux calls RLIMIT_NOFILE. */
  limit: number;
  private readonly slots: (Open | undefined)[] = [];
  private readonly closedOnExec = new Set<number>();
  /** No lower descriptor is free. */
  private searchFrom = 0;

  constructor(limit = 1024) {
    this.limit = limit;
  }

  find(fd: number): Open | undefined {
    return fd < 0 ? undefined : this.slots[fd];
  }

  get(fd: number): Open {
    return this.find(fd) ?? fail('EBADF');
  }

  /** Returns the descriptor that `add` would choose. A call that has side effects uses it to fail before them. */
  lowestFree(lowest = 0): number {
    while (this.slots[this.searchFrom] !== undefined) this.searchFrom += 1;
    let fd = Math.max(lowest, this.searchFrom);
    while (this.slots[fd] !== undefined) fd += 1;
    return fd < this.limit ? fd : fail('EMFILE');
  }

  /** Returns the lowest free descriptor, which then refers to the description. `add(get(fd))` is dup(2). */
  add(description: Open, { closesOnExec = false, lowest = 0 } = {}): number {
    const fd = this.lowestFree(lowest);
    this.set(fd, description, closesOnExec);
    return fd;
  }

  /** Closes the descriptor if it is open, and makes it refer to the description, as dup2(2) does. */
  set(fd: number, description: Open, closesOnExec = false): void {
    if (fd < 0 || fd >= this.limit) fail('EBADF');
    const replaced = this.slots[fd];
    retain(description);
    this.slots[fd] = description;
    this.setClosesOnExec(fd, closesOnExec);
    if (replaced !== undefined) release(replaced);
  }

  close(fd: number): void {
    const description = this.get(fd);
    this.slots[fd] = undefined;
    this.closedOnExec.delete(fd);
    this.searchFrom = Math.min(this.searchFrom, fd);
    release(description);
  }

  closesOnExec(fd: number): boolean {
    this.get(fd);
    return this.closedOnExec.has(fd);
  }

  setClosesOnExec(fd: number, isOn: boolean): void {
    this.get(fd);
    if (isOn) this.closedOnExec.add(fd);
    else this.closedOnExec.delete(fd);
  }

  /** Returns the open descriptors in ascending order. */
  entries(): (readonly [fd: number, description: Open])[] {
    return this.slots.flatMap((description, fd) => (description === undefined ? [] : [[fd, description] as const]));
  }

  /** Returns the table of a child process, which shares every description. */
  fork(): DescriptorTable<Open> {
    const child = new DescriptorTable<Open>(Number.POSITIVE_INFINITY);
    for (const [fd, description] of this.entries()) child.set(fd, description, this.closedOnExec.has(fd));
    child.limit = this.limit;
    return child;
  }

  exec(): void {
    for (const [fd] of this.entries()) if (this.closedOnExec.has(fd)) this.close(fd);
  }

  closeAll(): void {
    for (const [fd] of this.entries()) this.close(fd);
  }
}
