// Each node's name has one IPv4 address and no other record.
import { addressOf, isLoopback, LOOPBACK_ADDRESS } from '../../../../os/net/names.ts';
import { systemError } from '../errors.ts';
import { popCallback, setting, system } from '../support.ts';
import net from './net.ts';
import { notFound } from './socket.ts';

type Options = { readonly all?: boolean; readonly family?: number | string; readonly ttl?: boolean };

function addressFor(host: string, syscall: string): string {
  const node = system.net.resolve(host);
  if (node === null) throw notFound(host, syscall);
  return isLoopback(host) ? LOOPBACK_ADDRESS : addressOf(node);
}

function noData(host: string, syscall: string): never {
  addressFor(host, syscall);
  throw systemError(syscall, 'ENODATA', `${syscall} ENODATA ${host}`, { hostname: host });
}

const queries = {
  lookup(host: string, given?: Options | number) {
    system.refuseOptions('dns.lookup', given);
    const { all, family } = typeof given === 'number' ? ({ family: given } as Options) : (given ?? {});
    if (!net.isIP(host) && /6/.test(String(family))) throw notFound(host);
    const found = { address: net.isIP(host) ? host : addressFor(host, 'getaddrinfo'), family: net.isIP(host) || 4 };
    return all ? [found] : found;
  },
  resolve4(host: string, options?: Options) {
    const address = addressFor(host, 'queryA');
    return [options?.ttl ? { address, ttl: 60 } : address];
  },
  resolve6: (host: string) => noData(host, 'queryAaaa'),
  resolveSrv: (host: string) => noData(host, 'querySrv'),
  resolveTxt: (host: string) => noData(host, 'queryTxt'),
  resolveCname: (host: string) => noData(host, 'queryCname'),
  resolve: (host: string, type = 'A'): unknown =>
    type === 'A' ? queries.resolve4(host) : noData(host, `query${type}`),
  reverse(address: string) {
    addressFor(address, 'getHostByAddr');
    return [isLoopback(address) ? 'localhost' : system.net.names[system.net.resolve(address)!]];
  },
};

const resultOrder = setting('DefaultResultOrder', 'verbatim');
const promises: Record<string, unknown> = { ...resultOrder };
const dns: Record<string, unknown> = { promises, ...resultOrder };
for (const [name, query] of Object.entries(queries)) {
  const later = async (...args: unknown[]) => {
    await new Promise((resolve) => setImmediate(resolve));
    return Reflect.apply(query, null, args);
  };
  const withCallback = (...args: unknown[]) => {
    const done = popCallback(args)!;
    later(...args).then(
      (found) => process.nextTick(done, null, ...(Array.isArray(found) ? [found] : [found.address, found.family])),
      (error) => process.nextTick(done, error),
    );
  };
  promises[name] = later;
  dns[name] = Object.assign(withCallback, { [Symbol.for('nodejs.util.promisify.custom')]: later });
}

/** A resolver has the module's queries. Its name servers make no difference, because no query leaves the node. */
function resolverOf(module: Record<string, unknown>): unknown {
  class Resolver {
    #servers = ['127.0.0.53'];

    getServers(): string[] {
      return [...this.#servers];
    }

    setServers(servers: readonly string[]): void {
      this.#servers = [...servers];
    }
  }
  for (const name of Object.keys(queries)) if (name !== 'lookup') Reflect.set(Resolver.prototype, name, module[name]);
  return Resolver;
}
promises.Resolver = resolverOf(promises);
dns.Resolver = resolverOf(dns);

export default dns;
