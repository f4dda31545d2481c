import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { GoTarget, ServerOptions } from '../servers/options.ts';
import type { SystemSupport } from '../systems/support.ts';

/**
 * The information needed to validate a scenario with `speaks: sockets`. The `problemWith…` methods also load the
 * program or file that they check.
 */
export interface ServerSupport {
  readonly systems?: SystemSupport;
  define(run: ServerOptions['run']): ProtocolDefinition;
  problemWithProgram(path: string, target?: GoTarget): string | null;
  problemWithFile(path: string): string | null;
  problemWithMount?(path: string): string | null;
  /** Whether a program that has been loaded runs on the native plugin. */
  isNative?(path: string, target?: GoTarget): boolean;
  /** Whether a program that has been loaded is a Go package. */
  isGoPackage?(path: string): boolean;
}

// Declaring the field here keeps scenario/ independent of programs/.
declare module '../../core/scenario/registry.ts' {
  interface Programs {
    readonly servers?: ServerSupport;
  }
}
