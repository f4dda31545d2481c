// server.js
import { Node } from 'splitbrain';

const FREE = { holder: null, token: 0 };

export class Server extends Node {
  granted = this.disk.cell('granted', FREE);

  onStart() {
    // After a crash, the remaining time is unknown, so wait for a full lease.
    if (this.granted.value.holder !== null) this.setTimer('Lease', this.options.lease);
  }

  onAcquire(from, { requestedAt }) {
    const { holder } = this.granted.value;
    if (holder !== null && holder !== from) return; // The client will retry.
    const token = this.tokenFor(from);
    this.granted.value = { holder: from, token };
    this.setTimer('Lease', this.options.lease);
    this.send(from, { type: 'Granted', token, requestedAt });
  }

  /** Every grant gets a new token, even if the request is a retry. */
  tokenFor(_client) {
    return this.granted.value.token + 1;
  }

  onRelease(_from, { token }) {
    if (token === this.granted.value.token) this.free();
  }

  onLeaseTimeout() {
    this.mark('lease-expired');
    this.free();
  }

  free() {
    this.cancelTimer('Lease');
    this.granted.value = { holder: null, token: this.granted.value.token };
  }

  status() {
    return this.granted.value;
  }
}

/** Planted bug: keeps the grant in memory. */
export class ForgetfulServer extends Server {
  granted = { value: FREE };
}

/** Planted bug: gives the current holder the same token again. */
export class RepeatingServer extends Server {
  tokenFor(client) {
    const { holder, token } = this.granted.value;
    return client === holder ? token : super.tokenFor(client);
  }
}
