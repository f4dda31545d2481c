import { EXAMPLE_EVENT, isNemesis } from '../../../../core/histories/parsed-event.ts';
import { shown } from '../../../../core/histories/warnings.ts';
import type { Json } from '../../../../core/models/model.ts';

/**
 * Processes that have names are assigned numbers starting at 0, or starting at this value if the file also has numbered
 * processes.
 */
const FIRST_NAMED = 1_000_000;

/** What an event without a process has in common with its response. */
interface Operation {
  readonly f: Json | undefined;
  readonly key: string | null;
  readonly value: Json | undefined;
}

/** Gives each client of a file a process number. */
export class Processes {
  private readonly numbers = new Map<string, number>();
  private readonly named = new Map<number, string>();
  /** The named processes that have an open operation. */
  private readonly calling = new Set<string>();
  private hasNumbered = false;
  /** The open operations whose events have no process field, keyed by the process number that was assigned to them. */
  private readonly nameless = new Map<number, Operation>();
  /** Whether a response without a process matched several open operations equally well. */
  isAmbiguous = false;

  /** Returns the name that the file gives a process, or null if the file identifies it by number. */
  nameOf(process: number): string | null {
    return this.named.get(process) ?? null;
  }

  /**
   * Assigns a process to an event that has no process field. An invocation is assigned to the first idle process. A
   * response is matched to an open invocation of the same operation and key, preferably one with the same value.
   */
  guess(type: string, { f, key, value }: Operation): number {
    if (this.hasNumbered || this.numbers.size > 0)
      throw new Error(`this event has no process; expected an event such as ${EXAMPLE_EVENT}`);
    const { nameless } = this;
    const asked = JSON.stringify(value ?? null);
    if (type === 'invoke') {
      let process = 0;
      while (nameless.has(process)) process++;
      nameless.set(process, { f, key, value: asked });
      return process;
    }
    const open = [...nameless].filter(([, call]) => call.f === f && (key === null || (call.key ?? key) === key));
    const alike = open.filter(([, call]) => call.value === asked);
    const candidates = alike.length > 0 ? alike : open;
    this.isAmbiguous ||= candidates.length > 1;
    const [process] = candidates[0] ?? [0];
    if (type !== 'info') nameless.delete(process);
    return process;
  }

  /** Returns null if the process is not a client. */
  numberOf(process: Json | undefined, type: string): number | null {
    const number = typeof process === 'string' && /^\d+$/.test(process) ? Number(process) : process;
    if (typeof number === 'number' && Number.isSafeInteger(number) && number >= 0) {
      this.hasNumbered = true;
      return number;
    }
    if (typeof process !== 'string')
      throw new Error(`expected the field 'process' to be a non-negative integer, found ${shown(process)}`);
    return this.isClient(process, type) ? this.numberOfName(process) : null;
  }

  /**
   * Returns true if an event comes from a client. A nemesis is recognised by its name, or by the fact that it logs
   * `info` events without having invoked an operation.
   */
  private isClient(name: string, type: string): boolean {
    if (isNemesis(name)) return false;
    if (type === 'invoke') this.calling.add(name);
    return type === 'invoke' || this.calling.delete(name);
  }

  private numberOfName(name: string): number {
    let number = this.numbers.get(name);
    if (number === undefined) {
      number = this.numbers.size + (this.hasNumbered ? FIRST_NAMED : 0);
      this.numbers.set(name, number);
      this.named.set(number, name);
    }
    return number;
  }
}
