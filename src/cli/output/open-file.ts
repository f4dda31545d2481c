import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { warn } from './terminal.ts';

const openers: Readonly<Partial<Record<NodeJS.Platform, string>>> = { darwin: 'open', win32: 'explorer.exe' };

/** Opens a file with the system's default application. */
export async function openFile(file: string): Promise<void> {
  const opener = openers[process.platform] ?? 'xdg-open';
  const child = spawn(opener, [resolve(file)], { detached: true, stdio: 'ignore' });
  child.unref();
  await once(child, 'spawn').catch(() => warn(`Cannot run ${opener}. Open ${file} in a browser yourself.`));
}
