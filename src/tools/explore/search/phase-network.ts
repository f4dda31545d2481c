import { drawIndex, drawOne, drawSome, type RandomStream } from '../../../core/sim/random/random.ts';

/** Decides which servers can reach each other in each phase of a walk. One group is active, and the rest is cut off. */
export class PhaseNetwork {
  group: readonly number[];
  private readonly random: RandomStream;
  private readonly servers: readonly number[];
  private readonly majority: number;
  /** For each sender and receiver, whether messages arrive. */
  private isOpen: boolean[][];
  /** A link that is cut in most phases, so that its receiver misses several changes in a row. */
  private readonly weakLink: readonly number[] | null;

  constructor(servers: readonly number[], random: RandomStream) {
    this.random = random;
    this.servers = servers;
    this.majority = Math.floor(servers.length / 2) + 1;
    this.group = servers;
    this.isOpen = servers.map(() => servers.map(() => true));
    this.weakLink = random() < 0.3 ? [drawOne(random, servers), drawOne(random, servers)] : null;
  }

  get isMinority(): boolean {
    return this.group.length < this.majority;
  }

  carries(from: number, to: number): boolean {
    return this.isOpen[from]![to]!;
  }

  /** Changes the network at random around one server. */
  changeAround(focus: number): void {
    const { majority, outside } = this;
    const choice = this.random();
    // In the first two cases, the new majority overlaps the previous active group as little as possible.
    if (choice < 0.3) this.activate(majority, outside, focus);
    else if (choice < 0.5) this.activate(majority, [focus, ...outside]);
    else if (choice < 0.7) this.activate(majority - 1, [focus]);
    else if (choice < 0.8) this.activate(majority, [focus]);
    else this.cutLinks(focus);
  }

  /** Takes the next step of a cycle in which one server leads a minority, is replaced, follows, and leads again. */
  changeForComeback(favourite: number, leader: number): void {
    const { majority, group } = this;
    if (leader === favourite && !this.isMinority) this.activate(majority - 1, [favourite]);
    else if (leader === favourite) this.activate(majority, this.outside, favourite);
    else if (group.includes(favourite) && group.includes(leader)) this.activate(majority, [favourite], leader);
    else this.activate(majority, [favourite, leader]);
  }

  private get outside(): readonly number[] {
    return this.servers.filter((node) => !this.group.includes(node));
  }

  /** Fills the active group with the preferred servers, and then with random ones. */
  private activate(size: number, preferred: readonly number[], excluded?: number): void {
    const { servers, weakLink } = this;
    const order = new Set([...preferred, ...drawSome(this.random, servers, servers.length)]);
    const group = [...order].filter((node) => node !== excluded).slice(0, size);
    this.group = group;
    this.isOpen = servers.map((from) => servers.map((to) => group.includes(from) === group.includes(to)));
    if (weakLink !== null && this.random() < 0.7) this.isOpen[weakLink[0]!]![weakLink[1]!] = false;
  }

  /**
   * Cuts random directed links. Sometimes also cuts every link to `focus`, so that this server can send messages but
   * cannot receive any.
   */
  private cutLinks(focus: number): void {
    const { random, servers } = this;
    this.activate(servers.length, []);
    const isDeaf = random() < 0.3;
    if (isDeaf) for (const from of servers) this.isOpen[from]![focus] = false;
    for (let cuts = drawIndex(random, isDeaf ? 2 : servers.length); cuts > 0; cuts -= 1) {
      const [from, to] = [drawOne(random, servers), drawOne(random, servers)];
      this.isOpen[from]![to] = false;
      if (random() < 0.5) this.isOpen[to]![from] = false;
    }
  }
}
