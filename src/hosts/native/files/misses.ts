import type { Software } from '../tracer.js';

const PATHS_KEPT = 3;
/** Antithesis's SDKs look for this library when they are loaded. */
const SDK_LIBRARY = '/usr/lib/libvoidstar.so';
/** Common libraries read these files in many programs, and have defaults for them. */
const OPTIONAL = /^\/etc\/(ld\.so|localtime$|timezone$|gai\.conf$|host\.conf$|locale|inputrc$|terminfo|selinux|gnutls)/;

/** Draws hints for the user from the paths that a node's programs have not found. */
export class Misses {
  /** The latest missing paths that the real machine has among its own settings and state. */
  hiddenPaths: readonly string[] = [];
  hasSdk = false;

  add(path: string, software: Software): void {
    this.hasSdk ||= path === SDK_LIBRARY;
    if (!OPTIONAL.test(path) && !this.hiddenPaths.includes(path) && software.hidesSetting(path))
      this.hiddenPaths = [...this.hiddenPaths, path].slice(-PATHS_KEPT);
  }
}
