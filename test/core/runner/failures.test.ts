import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../src/core/checkers/property.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Beating, beatingWith } from './faulty-protocol.ts';
import { scenarioOf } from './scenario-of.ts';

const SHORT = 'run: { for: 2s, settle: 1s, start: 0 }\n';

function resultOf(node: typeof Beating, properties: readonly PropertyDefinition[] = []) {
  return runSeed(scenarioOf(SHORT, beatingWith(node, properties)), 1).result;
}

function property(listener: object): PropertyDefinition {
  return { name: 'broken', about: 'breaks', source: 'none', create: () => listener };
}

describe('an exception', () => {
  it('in a handler fails the run and names the node, event and source position', () => {
    class Throws extends Beating {
      override onBeat(): void {
        throw new Error('no more');
      }
    }
    const { verdict, violations, virtualTimeUs } = resultOf(Throws);
    expect(verdict).toBe('fail');
    expect(violations).toHaveLength(1);
    expect(violations[0]).toMatchObject({ property: 'exception', kind: 'error', expected: false });
    expect(violations[0]!.message).toContain('handles Beat from');
    expect(violations[0]!.message).toContain('no more');
    expect(violations[0]!.nodes).toHaveLength(1);
    expect(violations[0]!.status).toMatchObject({ n1: { beats: 1 } });
    expect(virtualTimeUs).toBeGreaterThan(100_000);
    expect(virtualTimeUs).toBeLessThan(110_000);
  });

  it('at startup fails the run', () => {
    class Throws extends Beating {
      override onStart(): void {
        throw new Error('cannot start');
      }
    }
    const { verdict, violations } = resultOf(Throws);
    expect(verdict).toBe('fail');
    expect(violations[0]!.message).toContain('n1 starts: ');
    expect(violations[0]!.nodes).toEqual(['n1']);
  });

  it('in a constructor fails the run', () => {
    class Throws extends Beating {
      protected readonly wrong = this.disk.log('beats') && this.disk.cell('beats', 0);
    }
    expect(resultOf(Throws).violations[0]!.message).toContain("'beats' is already used for a different kind");
  });

  it('that is not an Error is reported verbatim', () => {
    class Throws extends Beating {
      override onBeatTimeout(): void {
        throw { odd: true } as unknown as Error;
      }
    }
    expect(resultOf(Throws)).toMatchObject({ verdict: 'fail', violations: [{ property: 'exception' }] });
  });

  it('in a property fails the run, both during the run and at its end', () => {
    const fails = () => {
      throw new Error('cannot judge');
    };
    for (const listener of [{ onTestBeat: fails }, { onEnd: fails }, { onSend: fails }]) {
      const { verdict, violations } = resultOf(Beating, [property(listener)]);
      expect(verdict).toBe('fail');
      expect(violations[0]!.message).toContain('cannot judge');
    }
  });

  it('while creating a property fails the run', () => {
    const create = () => {
      throw new Error('cannot begin');
    };
    const { verdict, violations } = resultOf(Beating, [{ ...property({}), create }]);
    expect(verdict).toBe('fail');
    expect(violations[0]!.message).toContain('cannot begin');
  });

  it('in a status is shown instead of the status, next to the violation', () => {
    class Throws extends Beating {
      override status(): never {
        throw new Error('no status');
      }
    }
    const violating: PropertyDefinition = {
      ...property({}),
      create: ({ violate }) => ({ onTestBeat: (node: NodeId) => violate([node], 'a beat came.') }),
    };
    const { verdict, violations } = resultOf(Throws, [violating]);
    expect(verdict).toBe('fail');
    expect(violations[0]).toMatchObject({ property: 'broken', kind: 'safety', message: 'a beat came.' });
    expect(String(violations[0]!.status.n1?.status)).toContain('no status');
  });

  it('fails its scenario regardless of the expectations', () => {
    class Throws extends Beating {
      override onBeat(): void {
        throw new Error('no more');
      }
    }
    const scenario = scenarioOf(SHORT, beatingWith(Throws));
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    sweep.add(runSeed(scenario, 1).result);
    expect(sweep.finish()).toMatchObject({ verdict: 'fail', seeds: { run: 1, failed: 1 } });
  });
});

describe('a misbehaving protocol', () => {
  it('is caught if it is asynchronous', () => {
    class Late extends Beating {
      override async onBeat(): Promise<void> {}
    }
    expect(resultOf(Late).violations[0]!.message).toContain('handlers must be synchronous');
  });

  it('is caught in a strict run if it sends anything but JSON', () => {
    class SendsSet extends Beating {
      override onBeatTimeout(): void {
        this.broadcast({ type: 'Beat', n: new Set() as never });
      }
    }
    const scenario = scenarioOf(SHORT, beatingWith(SendsSet));
    expect(runSeed(scenario, 1).result.verdict).toBe('pass');
    const { result } = runSeed(scenario, 1, { strict: true });
    expect(result.violations[0]!.message).toContain('only JSON data');
  });

  it('is caught if virtual time stops advancing', () => {
    class Spins extends Beating {
      protected override nextDelay(): number {
        return 0;
      }
      protected override broadcast(): void {}
    }
    const { verdict, violations } = resultOf(Spins);
    expect(verdict).toBe('fail');
    expect(violations[0]!.message).toContain('virtual time stopped advancing at 0.100 s');
  });

  it('is caught if every message causes two more', () => {
    class Breeds extends Beating {
      override onBeat(): void {
        for (let copy = 0; copy < 2; copy += 1) this.broadcast({ type: 'Beat', n: copy });
      }
    }
    expect(resultOf(Breeds).violations[0]!.message).toContain('events are pending');
  });
});

describe('a violation', () => {
  it('is recorded only the first time for each property', () => {
    const violating: PropertyDefinition = {
      ...property({}),
      create: ({ violate, world }) => ({ onTestBeat: (node: NodeId) => violate([node, node], `at ${world.now()}.`) }),
    };
    const { violations } = resultOf(Beating, [violating]);
    expect(violations).toHaveLength(1);
    expect(violations[0]!.message).toBe(`at ${violations[0]!.atUs}.`);
    expect(violations[0]!.nodes).toHaveLength(1);
  });

  it('computes its evidence immediately, and only in a recorded run', () => {
    const asked: number[] = [];
    const violating: PropertyDefinition = {
      ...property({}),
      create: ({ violate, world }) => ({
        onTestBeat: (node: NodeId) => {
          violate([node], 'a beat came.', world.now(), () => [{ node, atUs: asked.push(world.now()) }]);
        },
      }),
    };
    const scenario = scenarioOf(SHORT, beatingWith(Beating, [violating]));
    expect(runSeed(scenario, 1).result.violations[0]!.evidence).toBeUndefined();
    expect(asked).toEqual([]);
    const [told] = runSeed(scenario, 1, { record: true }).result.violations;
    expect(told!.evidence).toEqual([{ node: told!.nodes[0], atUs: 1 }]);
    expect(asked).toEqual([told!.atUs]);
  });
});

describe('a run that stops at its first violation', () => {
  it('has that one violation, and ends there', () => {
    const objecting: PropertyDefinition = {
      ...property({}),
      create: (context) => ({ onDeliver: () => context.violate([], 'a beat') }),
    };
    const scenario = scenarioOf(SHORT, beatingWith(Beating, [objecting]));
    const whole = runSeed(scenario, 1).result;
    const early = runSeed(scenario, 1, { stopAtViolation: true }).result;
    expect(early.violations[0]).toEqual(whole.violations[0]);
    expect(early.verdict).toBe('fail');
    expect(early.virtualTimeUs).toBe(early.violations[0]!.atUs);
    expect(whole.virtualTimeUs).toBe(3_000_000);
  });

  it('goes on after a known finding', () => {
    const objecting = (name: string, callback: string): PropertyDefinition => ({
      ...property({}),
      name,
      create: (context) => ({ [callback]: () => context.violate([], 'an objection') }),
    });
    const protocol = beatingWith(Beating, [objecting('early', 'onDeliver'), objecting('late', 'onEnd')]);
    const scenario = scenarioOf(`${SHORT}\nexpect: { known: [early] }`, protocol);
    const { result } = runSeed(scenario, 1, { stopAtViolation: true });
    expect(result.violations.at(-1)).toMatchObject({ property: 'late', atUs: 3_000_000 });
  });
});
