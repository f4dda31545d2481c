import { addressOf, LOOPBACK_ADDRESS } from '../../../os/net/names.ts';
import { system } from './support.ts';

const MEMORY_BYTES = 2 ** 32;

function networkInterface(address: string, internal: boolean): readonly object[] {
  const mac = '00:00:00:00:00:00';
  return [{ address, netmask: '255.0.0.0', family: 'IPv4', mac, internal, cidr: `${address}/8` }];
}

export default {
  EOL: '\n',
  hostname: () => system.net.hostName,
  platform: () => 'linux',
  type: () => 'Linux',
  release: () => '6.0.0',
  arch: () => 'x64',
  endianness: () => 'LE',
  tmpdir: () => '/tmp',
  homedir: () => '/app',
  availableParallelism: () => 1,
  cpus: () => [{ model: 'simulated', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  networkInterfaces: () => ({
    lo: networkInterface(LOOPBACK_ADDRESS, true),
    eth0: networkInterface(addressOf(system.port.id), false),
  }),
  machine: () => 'x86_64',
  totalmem: () => MEMORY_BYTES,
  freemem: () => MEMORY_BYTES / 2,
  loadavg: () => [0, 0, 0],
  userInfo: () => ({ uid: 1000, gid: 1000, username: 'node', homedir: '/app', shell: null }),
  uptime: () => process.uptime(),
};
