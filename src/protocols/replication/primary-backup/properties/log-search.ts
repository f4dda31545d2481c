import type { Log } from '../../../../core/sim/disk/disk-types.ts';
import type { Entry } from '../messages.ts';

interface CommandId {
  readonly session: number;
  readonly sequence: number;
}

/**
 * Looks for a growing list of commands in one replica's log, which is never compacted. Each search reads only the
 * entries that may have changed since the previous one, because a long run has many promotions.
 */
export class LogSearch {
  private readonly log: Log<Entry>;
  /** The index at which each command first appeared, by session and sequence number. The entry may be gone by now. */
  private readonly indexes = new Map<number, number[]>();
  /** For each of the leading commands that were found, the length of the log prefix that holds it and all before it. */
  private readonly prefixes: number[] = [];
  /** The number of leading entries that are known to be as they were in the previous search. */
  private unchanged = 0;

  constructor(log: Log<Entry>) {
    this.log = log;
  }

  /** Must be called when the log loses entries that would have survived a crash. */
  forgetAfter(length: number): void {
    this.unchanged = Math.min(this.unchanged, length);
  }

  /** @param commands the commands of the previous search, followed by any new ones */
  missingAmong<Command extends CommandId>(commands: readonly Command[]): readonly Command[] {
    const { prefixes } = this;
    while ((prefixes.at(-1) ?? 0) > this.unchanged) prefixes.pop();
    this.readChangedEntries();
    while (prefixes.length < commands.length) {
      const index = this.indexOf(commands[prefixes.length]!);
      if (index === null) break;
      prefixes.push(Math.max(index, prefixes.at(-1) ?? 0));
    }
    return commands.slice(prefixes.length).filter((command) => this.indexOf(command) === null);
  }

  private readChangedEntries(): void {
    const { log } = this;
    for (let index = this.unchanged + 1; index <= log.length; index += 1) {
      const { command } = log.at(index)!;
      const known = this.indexOf(command);
      if (known === null || known > index) this.indexes.getOrInsert(command.session, [])[command.sequence] = index;
    }
    // A crash may undo the later entries.
    this.unchanged = log.survivingLength;
  }

  private indexOf({ session, sequence }: CommandId): number | null {
    const index = this.indexes.get(session)?.[sequence];
    if (index === undefined) return null;
    const command = this.log.at(index)?.command;
    return command?.session === session && command.sequence === sequence ? index : null;
  }
}
