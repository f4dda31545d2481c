import { nearest } from '../../../core/base/text/nearest.ts';
import type { Fields } from '../../../core/histories/fields.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { Host } from '../../../core/sim/node.ts';
import { exampleOf, fieldsOf, GROUP_ROLE, isKind, KIND_NAMES, type Kind, problemWithFields } from './kinds.ts';
import { readerOf } from './values.ts';

type Values = Readonly<Record<string, unknown>>;
type ReportingHost = Pick<Host, 'id' | 'nodes' | 'nodeName' | 'now' | 'becomes' | 'observe' | 'warn'>;

/** The fields that an observation has, although a program need not report them. */
const IMPLIED: Partial<Record<Kind, Values>> = {
  apply: { session: -1, sequence: 0, duplicate: false },
  'paxos:vote': { slot: 1 },
  'paxos:learn': { slot: 1 },
};

/** Allows a prefix, as in `StateLeader`, and any punctuation or colour code that a log pattern has captured. */
const LIKE_LEADER = /leader(\W|\d+m)*$/i;

/** Turns the records of one process into the observations that node classes make. */
export class ObservationReporter {
  /** The role that the process has last reported, if any. */
  held: { readonly role: string; readonly epoch?: number } | null = null;
  private readonly host: ReportingHost;
  private readonly observe: Host['observe'];
  private readonly opinions = new Map<unknown, Kind>();

  constructor(host: ReportingHost, observe = (observation: Observation) => host.observe(observation)) {
    this.observe = observe;
    this.host = host;
  }

  /** Reports a record such as `{ observe: 'restore', index: 7 }`. Returns what is wrong with it, or null. */
  report({ observe: kind, ...given }: Fields): string | null {
    if (!isKind(kind)) {
      const meant = nearest(String(kind), KIND_NAMES);
      const hint = meant ? `did you mean '${meant}'?` : `expected one of ${KIND_NAMES.join(', ')}`;
      return `unknown observation ${JSON.stringify(kind)} (${hint})`;
    }
    const problem = problemWithFields(kind, Object.keys(given));
    if (problem !== null) return `${problem}, as in ${exampleOf(kind)}`;
    const servers = this.host.nodes.map((node) => this.host.nodeName!(node));
    const values: Record<string, unknown> = { ...IMPLIED[kind] };
    for (const [name, type] of fieldsOf(kind)) {
      if (given[name] === undefined) continue;
      const { read, expected } = readerOf(type);
      values[name] = read(given[name], servers);
      if (values[name] === undefined) return `expected '${name}' to be ${expected}`;
    }
    if (kind === 'role') this.reportRole(values);
    else if (this.isNews(kind, values)) this.observe({ kind, ...values, isReported: true } as Observation);
    return null;
  }

  becomes(role: string, epoch: number | undefined): void {
    this.held = epoch === undefined ? { role } : { role, epoch };
    // Without an epoch, the current time in milliseconds still orders the leaders.
    this.host.becomes(role, epoch ?? Math.floor(this.host.now() / 1000), epoch === undefined);
  }

  /** Warns of a role that is probably meant to be the leader. */
  checkSpelling(role: string, written = role): void {
    if (role !== 'leader' && LIKE_LEADER.test(role))
      this.host.warn?.(`the role '${written}' does not count as a leader. Report it as 'leader'`);
  }

  private reportRole({ role: name, epoch, group }: Values): void {
    const role = (name as string).toLowerCase();
    this.checkSpelling(role, name as string);
    if (role === 'leader' && epoch === undefined)
      this.host.warn?.("election-safety does not check a leader that reports no 'epoch'");
    if (group === undefined) this.becomes(role, epoch as number | undefined);
    else this.observe({ kind: GROUP_ROLE, role, group, ...(epoch === undefined ? { lacksEpoch: true } : { epoch }) });
  }

  /** Membership libraries repeat their suspicions, and also report on the node itself. */
  private isNews(kind: Kind, { suspect, trusted }: Values): boolean {
    const peer = suspect ?? trusted;
    if (peer === undefined) return true;
    if (peer === this.host.id || this.opinions.get(peer) === kind) return false;
    this.opinions.set(peer, kind);
    return true;
  }
}
