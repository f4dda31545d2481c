import type { Process } from '../kernel/tasks.ts';
import type { Software } from '../tracer.ts';

const PATHS_KEPT = 3;
/** Antithesis's SDKs look for this library when they are loaded. */
const SDK_LIBRARY = '/usr/lib/libvoidstar.so';
/** Common libraries read these files in many programs, and have defaults for them. */
const OPTIONAL = /^\/etc\/(ld\.so|localtime$|timezone$|gai\.conf$|host\.conf$|locale|inputrc$|terminfo|selinux|gnutls)/;

/** Draws hints for the user from the paths that a node's programs have not found. */
export class Misses {
  hasSdk = false;
  private hidden: readonly { readonly path: string; readonly process: Process }[] = [];

  /** The latest missing paths that the real machine has among its own settings and state. */
  get hiddenPaths(): readonly string[] {
    return this.suspects.map(({ path }) => path);
  }

  /** A process that has exited with code 0 did not need the paths that it missed. */
  private get suspects(): Misses['hidden'] {
    return this.hidden.filter(({ process }) => process.status !== 0);
  }

  add(path: string, process: Process, software: Software): void {
    this.hasSdk ||= path === SDK_LIBRARY;
    if (!OPTIONAL.test(path) && !this.hiddenPaths.includes(path) && software.hidesSetting(path))
      this.hidden = [...this.suspects, { path, process }].slice(-PATHS_KEPT);
  }
}
