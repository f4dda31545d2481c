import type { Request } from '../../../core/models/client.ts';
import type { BugDefinition } from '../../../core/protocol/definition.ts';
import { Master } from './master.ts';
import type { Configuration } from './messages.ts';
import { ChainServer } from './server.ts';

/** Sends only new updates to a new successor, and does not check received updates for gaps. */
class SkipsInFlightUpdates extends ChainServer {
  protected override lastSent(): number {
    return this.history.length;
  }

  protected override follows(): boolean {
    return true;
  }
}

/** Acknowledges updates as soon as the head has persisted them. */
class HeadAnswers extends ChainServer {
  protected override get isTail(): boolean {
    return this.predecessor === null || super.isTail;
  }
}

/** Acts as the tail as soon as the master appoints it, before it has caught up. */
class ServesTooEarly extends ChainServer {
  protected override isComplete(): boolean {
    return true;
  }
}

/** Assumes that it is still in the chain, even after its lease has expired. */
class IgnoresLeaseExpiry extends ChainServer {
  protected override isSureOfItsPlace(): boolean {
    return true;
  }
}

/** Serves the latest local version of an object without checking that the version has reached the tail. */
class ShowsDirtyVersions extends ChainServer {
  protected override isDirty(_request: Request): boolean {
    this.commitUpTo(this.history.length);
    return false;
  }
}

/** Changes the configuration without a quorum of masters. */
class DecidesAlone extends Master {
  protected override get quorum(): number {
    return 1;
  }
}

/** Allows a chain whose only member is a new tail that has not caught up. */
class KeepsIncompleteTail extends Master {
  protected override mayStay(_current: Configuration, staying: readonly unknown[]): boolean {
    return staying.length > 0;
  }
}

const serverOnly = (server: typeof ChainServer) => ({ replica: server, master: Master });
const masterOnly = (master: typeof Master) => ({ replica: ChainServer, master });

export const chainBugs: readonly BugDefinition[] = [
  {
    name: 'lost-on-its-way',
    about:
      'When a server in the middle of the chain is removed, its successor never receives the updates that were in flight.',
    source:
      'van Renesse & Schneider 2004, failure of other servers: the predecessor resends the updates that the successor lacks',
    caughtBy: 'update-propagation',
    shownBy: 'middle-crash',
    node: serverOnly(SkipsInFlightUpdates),
  },
  {
    name: 'head-answers',
    about:
      'The head replies to clients, for both updates and reads, before the other servers have received the updates.',
    source: 'van Renesse & Schneider 2004: the tail sends all replies',
    caughtBy: 'held-by-all',
    shownBy: 'head-crash',
    node: serverOnly(HeadAnswers),
  },
  {
    name: 'serves-too-early',
    about: 'A new tail serves requests before it has caught up.',
    source: 'van Renesse & Schneider 2004, extending a chain',
    caughtBy: 'held-by-all',
    shownBy: 'new-tail-under-load',
    node: serverOnly(ServesTooEarly),
  },
  {
    name: 'sure-for-ever',
    about: 'A partitioned tail keeps serving reads after it has been replaced.',
    source:
      'Gray & Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency", 1989',
    caughtBy: 'linearizable',
    shownBy: 'tail-cut-off',
    node: serverOnly(IgnoresLeaseExpiry),
  },
  {
    name: 'shows-dirty-versions',
    about: 'With `reads: any`, a server returns a value whose update has not yet reached the tail.',
    source: 'Terrace & Freedman 2009, section 2.3: a read of a dirty version queries the tail',
    caughtBy: 'held-by-all',
    shownBy: 'reads-anywhere',
    node: serverOnly(ShowsDirtyVersions),
  },
  {
    name: 'masters-decide-alone',
    about: 'A master changes the chain without a majority of the masters.',
    source: 'van Renesse & Schneider 2004: the master is replicated by Paxos',
    caughtBy: 'decided-by-majority',
    shownBy: 'masters-apart',
    node: masterOnly(DecidesAlone),
  },
  {
    name: 'keeps-the-newcomer',
    about: 'The master removes all other servers from the chain and leaves only a new tail that has not caught up.',
    source: 'van Renesse & Schneider 2004, extending a chain',
    caughtBy: 'held-by-all',
    shownBy: 'newcomer-left-alone',
    node: masterOnly(KeepsIncompleteTail),
  },
];
