import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { type Backend, Balancer, type PendingRequest } from './balancer.ts';
import { Dns } from './dns.ts';
import { HealthChecks } from './health-checks.ts';
import { Server } from './server.ts';

class EjectsAll extends Balancer {
  protected override areEnough(): boolean {
    return true;
  }
}

class IgnoresDraining extends Balancer {
  protected override takesRequests({ standing }: Backend): boolean {
    return standing.phase !== 'out';
  }
}

/** A successful health check decrements the failure count by one instead of resetting it. */
class HalfForgets extends HealthChecks {
  protected override count(node: NodeId, checked: Parameters<HealthChecks['count']>[1], row: number): void {
    super.count(node, checked, row === 1 ? Math.min(1, checked.row + 1) : row);
  }
}

class KeepsFailureCount extends Balancer {
  protected override readonly checks = new HalfForgets(this.host, this.nodesOf('server'), this.options);
}

class RetriesLostRequests extends Balancer {
  protected override lose(asked: PendingRequest): void {
    this.onRequest(asked.client, asked.request);
  }
}

class CountsRefused extends Balancer {
  protected override take(open: Map<number, PendingRequest>, id: number, served: boolean): PendingRequest | undefined {
    return served ? super.take(open, id, served) : open.get(id);
  }
}

/** Matches responses to requests in FIFO order, although a server may respond in any order. */
class MatchesResponsesInOrder extends Balancer {
  protected override take(open: Map<number, PendingRequest>, _id: number, served: boolean): PendingRequest | undefined {
    const [first] = open.keys();
    return first === undefined ? undefined : super.take(open, first, served);
  }
}

class StartsAtOnce extends Balancer {
  protected override shareOf(): number {
    return 1;
  }
}

class LeavesOnTime extends Server {
  override onDrainedTimeout(): void {
    this.leave();
  }
}

class DropsSilently extends Server {
  protected override turnAway(): void {
    this.mark('turned-away');
  }
}

class IgnoresTtl extends Dns {
  protected override isOld(): boolean {
    return false;
  }
}

const both = { balancer: Balancer, server: Server, dns: Dns };

export const loadBalancerBugs: readonly BugDefinition[] = [
  {
    name: 'ejects-all',
    about: 'The balancer ejects every server that fails its health checks, even if no other server remains',
    source: 'Envoy, documentation, "Panic threshold"',
    caughtBy: 'never-all-ejected',
    shownBy: 'deep-checks',
    node: { ...both, balancer: EjectsAll },
  },
  {
    name: 'ignores-draining',
    about: 'A draining server keeps receiving requests until it has left the cluster',
    source: 'Kubernetes, documentation, "Pod Lifecycle"',
    caughtBy: 'no-traffic-to-excluded',
    shownBy: 'replace-server',
    node: { ...both, balancer: IgnoresDraining },
  },
  {
    name: 'holds-grudges',
    about:
      'A successful health check decrements the failure count by one instead of resetting it, so intermittent failures cause a server to be ejected',
    source: 'HAProxy, "Configuration Manual", section 5.2',
    caughtBy: 'health-check-thresholds',
    shownBy: 'random-faults',
    node: { ...both, balancer: KeepsFailureCount },
  },
  {
    name: 'asks-again-itself',
    about:
      'After losing a connection, the balancer retries its requests on another server, although they may already have been served',
    source: 'RFC 9110, "HTTP Semantics", section 9.2.2',
    caughtBy: 'served-once',
    shownBy: 'random-faults',
    node: { ...both, balancer: RetriesLostRequests },
  },
  {
    name: 'counts-refused',
    about: 'A rejected request stays in the count of outstanding requests, so the server appears busy forever',
    source: 'no published source; this bug is specific to this implementation',
    caughtBy: 'policy-conformance',
    shownBy: 'retry-storm',
    node: { ...both, balancer: CountsRefused },
  },
  {
    name: 'starts-at-once',
    about: 'A new server receives its full share of traffic immediately, although slowStart is set',
    source: 'Envoy, documentation, "Slow start mode"',
    caughtBy: 'policy-conformance',
    shownBy: 'replace-server',
    node: { ...both, balancer: StartsAtOnce },
  },
  {
    name: 'leaves-on-time',
    about: 'A draining server leaves when the drain period ends, even if it has unfinished requests',
    source: 'Kubernetes, documentation, "Pod Lifecycle"',
    caughtBy: 'graceful-drain',
    shownBy: 'replace-server',
    node: { ...both, server: LeavesOnTime },
  },
  {
    name: 'takes-them-in-order',
    about:
      "Each response is matched to the oldest request on its connection, so clients receive other clients' responses",
    source: 'RFC 9113, "HTTP/2", section 5: streams may complete in any order',
    caughtBy: 'response-forwarding',
    shownBy: 'slow-server',
    node: { ...both, balancer: MatchesResponsesInOrder },
  },
  {
    name: 'turns-away-silently',
    about: 'A server with a full queue drops requests silently, so their clients time out',
    source: 'Beyer and others, "Site Reliability Engineering", chapter 21',
    caughtBy: 'queue-admission',
    shownBy: 'retry-storm',
    node: { ...both, server: DropsSilently },
  },
  {
    name: 'never-looks-again',
    about: 'DNS entries never expire, so clients keep using the address of a failed balancer',
    source: 'RFC 1034, "Domain Names: Concepts and Facilities", section 3.6',
    caughtBy: 'dns-ttl',
    shownBy: 'dead-address',
    node: { ...both, dns: IgnoresTtl },
  },
];
