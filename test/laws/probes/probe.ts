import { constant, defineProtocol, Node, type NodeId, type Reply, type Request } from '../../../src/api/index.ts';
import { ALARM_US, JOB_US, LIES, SERVERS, TICK_US } from './constants.ts';

/** A `Saved` waits for the disk, and a `Beat` does not. */
interface Numbered {
  readonly type: 'Beat' | 'Saved';
  readonly life: number;
  readonly n: number;
  readonly lies?: readonly string[];
}

interface Options {
  readonly cost: number;
  readonly upgraded: boolean;
}

/** Sends numbered messages, sets timers, works and writes to its disk, and reports everything that it sees. */
class FragileProbe extends Node<Numbered | Reply, Options> {
  private readonly log = this.disk.log<string>('log');
  private readonly life = Math.floor(this.random() * 1e9);
  private count = 0;
  private ticks = 0;

  override onStart(): void {
    const { cost, upgraded } = this.options;
    if (cost > 0) this.host.setServiceTime!(['Beat'], constant(cost));
    this.report('start', { records: this.log.slice(1, this.log.length), isUpgraded: upgraded });
    this.beat();
    this.setTimer('Tick', TICK_US);
    this.setTimer('Alarm', ALARM_US);
  }

  onTickTimeout(): void {
    this.report('tick');
    this.ticks += 1;
    this.beat();
    if (this.ticks % 3 === 1) this.save();
    if (this.ticks % 3 === 2) this.log.appendUnforced(this.nextRecord(false));
    if (this.openWork() === 0) {
      this.report('job');
      this.work('Job', JOB_US, null);
    }
    this.setTimer('Tick', TICK_US);
  }

  onAlarmTimeout(): void {
    this.report('alarm');
    this.mark('alarm');
    this.setTimer('Alarm', ALARM_US);
  }

  onJobTimeout(): void {
    this.report('done');
  }

  onBeat(): void {}

  onSaved(): void {}

  onRequest(client: NodeId, { session, sequence }: Request): void {
    this.sendUnforced(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: 0 } });
  }

  override onConnectionReset(peer: NodeId): void {
    this.report('reset', { peer: this.host.nodeName!(peer) });
  }

  override onDisconnect(peer: NodeId): void {
    this.report('disconnect', { peer: this.host.nodeName!(peer) });
  }

  override onShutdownSignal(): void {
    this.report('exit');
    this.host.exit!();
  }

  private beat(): void {
    for (const peer of this.peers) this.sendUnforced(peer, this.nextMessage('Beat'));
  }

  private save(): void {
    this.log.append(this.nextRecord(true));
    for (const peer of this.peers) this.send(peer, this.nextMessage('Saved'));
  }

  private nextMessage(type: Numbered['type']): Numbered {
    this.count += 1;
    return { type, life: this.life, n: this.count };
  }

  private nextRecord(forced: boolean): string {
    this.count += 1;
    const record = `${this.life}.${this.count}`;
    this.report('write', { record, forced });
    return record;
  }

  private report(what: string, fields: object = {}): void {
    const { life, count } = this;
    this.observe({ kind: `probe:${what}`, life, count, localUs: this.now(), wallUs: this.wallClock(), ...fields });
  }
}

class Probe extends FragileProbe {
  override onCorruption(): void {}
}

/** Returns a Byzantine behaviour that adds its name to each message. */
function lieNamed(name: string) {
  return (message: Pick<Numbered, 'lies'> & { readonly type: string }) => ({
    ...message,
    lies: [...(message.lies ?? []), name],
  });
}

const common = {
  name: 'probe',
  about: 'Nodes send numbered messages, set timers, work and write to disk.',
  nodes: SERVERS.length,
  receives: { Beat: true, Saved: true, Request: true },
  timers: { Tick: true, Alarm: true, Job: true },
  disk: ['log'],
  marks: { alarm: 'The alarm expired.' },
  options: {
    cost: { kind: 'duration', about: 'The service time of a Beat.', default: '0' },
    upgraded: { kind: 'flag', about: 'Identifies the release that a deployment installs.', default: false },
  },
  lies: Object.fromEntries(LIES.map((name) => [name, lieNamed(name)])),
  workloads: ['counter'],
  promises: () => [],
} as const;

const defineProbe = defineProtocol<Numbered | Request, 'Tick' | 'Alarm' | 'Job'>;

export const probe = defineProbe({ ...common, node: Probe });
export const connectedProbe = defineProbe({ ...common, node: Probe, links: 'connections' });
export const fragileProbe = defineProbe({ ...common, node: FragileProbe });
