import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { neverAllEjected } from '../../../../src/protocols/resilience/load-balancer/properties/never-all-ejected.ts';
import { servedOnce } from '../../../../src/protocols/resilience/load-balancer/properties/served-once.ts';
import { FakeWorld, Trial } from '../../../core/checkers/fake-world.ts';

const BALANCER = 0;
const SERVER = 1;
const CLIENT = 2;

/** Checks a property against the messages about one command. */
class Traffic extends Trial {
  constructor(property: PropertyDefinition) {
    super(property, new FakeWorld({ servers: 2 }), null, { panic: 0.5 });
    this.world.declaredRoles = ['balancer', 'server'];
  }

  sends(from: number, to: number, type: string, fields = {}): this {
    const message = { type, session: 0, sequence: 1, id: 1, ...fields };
    return this.emit('onSend', from, to, message).emit('onDeliver', from, to, message);
  }
}

describe('never-all-ejected', () => {
  it('is violated by a balancer that rejects a request while a server accepts requests', () => {
    const rejects = (phase: string) =>
      new Traffic(neverAllEjected)
        .sends(SERVER, BALANCER, 'Health', { phase })
        .sends(CLIENT, BALANCER, 'Request')
        .sends(BALANCER, CLIENT, 'Reply');
    expect(rejects('serving').violations).toMatchObject([{ nodes: [BALANCER] }]);
    expect(rejects('out').violations).toEqual([]);
  });
});

describe('served-once', () => {
  const served = () =>
    new Traffic(servedOnce)
      .sends(CLIENT, BALANCER, 'Request')
      .sends(BALANCER, SERVER, 'Work')
      .sends(SERVER, BALANCER, 'Done')
      .sends(BALANCER, CLIENT, 'Reply');

  it('is violated by a balancer that forwards a finished request, unless the client has retried it', () => {
    expect(served().sends(BALANCER, SERVER, 'Work').violations).toMatchObject([{ nodes: [BALANCER, SERVER] }]);
    expect(served().sends(CLIENT, BALANCER, 'Request').sends(BALANCER, SERVER, 'Work').violations).toEqual([]);
  });

  it('is violated by a server that responds twice', () => {
    expect(served().violations).toEqual([]);
    expect(served().sends(SERVER, BALANCER, 'Done').violations).toMatchObject([{ nodes: [SERVER, BALANCER] }]);
  });
});
