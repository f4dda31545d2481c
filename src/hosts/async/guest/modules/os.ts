import type { System } from '../system.js';

declare const __system: System;

export default {
  EOL: '\n',
  hostname: () => __system.net.hostName,
  platform: () => 'linux',
  type: () => 'Linux',
  release: () => '6.0.0',
  arch: () => 'x64',
  endianness: () => 'LE',
  tmpdir: () => '/tmp',
  homedir: () => '/app',
  availableParallelism: () => 1,
  cpus: () => [{ model: 'simulated', speed: 0, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  networkInterfaces: () => ({}),
  uptime: () => process.uptime(),
};
