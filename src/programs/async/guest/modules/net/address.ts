import { ANY_IP } from '../../../../os/net/names.ts';
import { describeCode, systemError } from '../errors.ts';
import { system } from '../support.ts';

/** Returns the address that a host name stands for when a socket is bound to it, or null if the name is unknown. */
export function boundIp(host: string | undefined): number | null {
  if (!host || host === '0.0.0.0' || host === '::') return ANY_IP;
  const isDotted = /^\d+(\.\d+){3}$/.test(host);
  return isDotted ? host.split('.').reduce((ip, part) => 256 * ip + Number(part), 0) : system.net.resolveIp(host);
}

/** Converts what the network stack has thrown to Node's error. */
export function bindError(syscall: 'bind' | 'listen', thrown: unknown, address: string, port: number): Error {
  const { code } = thrown as { readonly code: string };
  const reason = syscall === 'listen' ? `${code}: ${describeCode(code)}` : code;
  return systemError(syscall, code, `${syscall} ${reason} ${address}${port ? `:${port}` : ''}`, { address, port });
}
