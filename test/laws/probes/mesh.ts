import { defineProtocol, Node, type NodeId, type Reply, type Request } from '../../../src/api/index.ts';
import { LATE_LEADER_US } from './constants.ts';

interface Ping {
  readonly type: 'Ping';
  readonly n: number;
  readonly odd: boolean;
}

interface Options {
  readonly beat: number;
  readonly leaders: 'one' | 'two' | 'none' | 'late';
  readonly answer: 'ok' | 'never' | 'refuse';
}

const N1 = 0;
const N2 = 1;
const FIRST_LEADERS: Record<Options['leaders'], readonly number[]> = { one: [N2], two: [N1, N2], none: [], late: [] };

/** Pings the other servers, holds the role that its options dictate, and answers clients. */
class Mesh extends Node<Ping | Reply, Options> {
  private count = 0;

  override onStart(): void {
    const { leaders, beat } = this.options;
    const role = FIRST_LEADERS[leaders].includes(this.id) ? 'leader' : 'follower';
    this.becomes(role, { epoch: this.id === N1 ? 2 : 1 });
    if (leaders === 'late' && this.id === N2) this.setTimer('Lead', LATE_LEADER_US);
    if (beat > 0) this.setTimer('Tick', beat);
  }

  onLeadTimeout(): void {
    this.becomes('leader', { epoch: 1 });
  }

  onTickTimeout(): void {
    this.count += 1;
    this.broadcast({ type: 'Ping', n: this.count, odd: this.count % 2 === 1 });
    this.setTimer('Tick', this.options.beat);
  }

  onPing(): void {}

  onRequest(client: NodeId, { session, sequence }: Request): void {
    const { answer } = this.options;
    if (answer === 'never') return;
    const result: Reply['result'] = answer === 'ok' ? { outcome: 'ok', value: 0 } : { outcome: 'redirect', hint: null };
    this.send(client, { type: 'Reply', session, sequence, result });
  }
}

class MuteMesh extends Mesh {
  override onTickTimeout(): void {}
}

export const mesh = defineProtocol<Ping | Request, 'Tick' | 'Lead'>({
  name: 'mesh',
  about: 'Servers ping each other, hold dictated roles, and answer clients.',
  nodes: 3,
  node: Mesh,
  receives: { Ping: true, Request: true },
  timers: { Tick: true, Lead: true },
  heldRoles: ['leader', 'follower'],
  leaderRole: 'leader',
  options: {
    beat: { kind: 'duration', about: 'The interval between pings, or 0 for none.', default: '0' },
    leaders: {
      kind: 'choice',
      of: ['one', 'two', 'none', 'late'],
      about: 'Who leads: n2; n2 and, with a higher epoch, n1; nobody; or n2 after a delay.',
      default: 'one',
    },
    answer: { kind: 'choice', of: ['ok', 'never', 'refuse'], about: 'How requests are answered.', default: 'ok' },
  },
  bugs: [{ name: 'mute', about: 'Sends no pings.', source: 'A test.', caughtBy: 'progress', node: MuteMesh }],
  workloads: ['register', 'counter', 'kv'],
  promises: () => [],
});
