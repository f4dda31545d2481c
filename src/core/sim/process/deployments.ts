import type { Machine } from './machine.ts';

interface Installation {
  readonly deployment: number;
  readonly machine: Machine;
  /** The process that the release replaces. */
  readonly incarnation: number;
  /** Whether that process was still running at the rollback. Null until the rollback. */
  isSkipped: boolean | null;
}

/** Follows each release until it has replaced the running process. */
export class Deployments {
  private readonly installations: Installation[] = [];

  installed(deployment: number, machine: Machine): void {
    this.installations.push({ deployment, machine, incarnation: machine.incarnation, isSkipped: null });
  }

  withdrawn(deployment: number, machine: Machine): void {
    const installation = this.of(deployment).find((each) => each.machine === machine)!;
    installation.isSkipped = runsOldProcess(installation);
  }

  /** The names of the nodes on which a release waits for the old process to end. */
  get waiting(): readonly string[] {
    const waiting = this.installations.filter((each) => each.isSkipped === null && runsOldProcess(each));
    return [...new Set(waiting.map(({ machine }) => machine.name))];
  }

  /** Whether a deployment was rolled back before it had replaced any process. */
  wasSkipped(deployment: number): boolean {
    const installations = this.of(deployment);
    return installations.length > 0 && installations.every(({ isSkipped }) => isSkipped);
  }

  private of(deployment: number): readonly Installation[] {
    return this.installations.filter((each) => each.deployment === deployment);
  }
}

function runsOldProcess({ machine, incarnation }: Installation): boolean {
  return machine.process !== null && machine.incarnation === incarnation;
}
