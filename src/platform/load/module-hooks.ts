import module from 'node:module';
import { join } from 'node:path';
import { packageRoot } from '../../environment/package-root.js';

/** Before Node 22.15, module hooks run in a separate thread, and their `next` functions return promises. */
export const HOOKS_NEED_THREAD = !('registerHooks' in module);

/** Continues a chain of hooks. */
export type Next<Result> = (name: string, context: object) => Result | Promise<Result>;

/**
 * Registers the hooks that a function creates. They stay registered until the process exits.
 *
 * @param create must be self-contained, because its source may be sent to the hooks thread
 * @param settings plain data for `create`
 */
export function registerHooks<Settings>(
  create: (settings: Settings, require: NodeJS.Require) => object,
  settings: Settings,
): void {
  const manifest = join(packageRoot(), 'package.json');
  if (!HOOKS_NEED_THREAD) {
    const current = module as typeof module & { registerHooks(hooks: object): void };
    current.registerHooks(create(settings, module.createRequire(manifest)));
    return;
  }
  const source = `import { createRequire } from 'node:module';
    export const { resolve, load } = (${create})(${JSON.stringify(settings)}, createRequire(${JSON.stringify(manifest)}));`;
  module.register(`data:text/javascript,${encodeURIComponent(source)}`);
}
