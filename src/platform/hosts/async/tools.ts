import module from 'node:module';
import { join } from 'node:path';
import type * as Acorn from 'acorn';
import type * as Walk from 'acorn-walk';
import type * as Esbuild from 'esbuild';
import type * as Tsconfig from 'get-tsconfig';
import { packageRoot } from '../../files/package-root.js';

// The build tools are loaded from node_modules only when a program is bundled. These packages are large, and esbuild
// starts its own executable.
const load = (name: string) => module.createRequire(join(packageRoot(), 'package.json'))(name);

export const loadEsbuild = (): typeof Esbuild => load('esbuild');
export const loadParser = (): typeof Acorn => load('acorn');
export const loadTsconfigReader = (): typeof Tsconfig => load('get-tsconfig');
export const loadWalker = (): typeof Walk => load('acorn-walk');
