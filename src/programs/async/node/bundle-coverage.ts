import type { Bundle } from './bundle.ts';

export const bundleCoverage: {
  /** Set by workers that measure coverage. Receives each async program, and the directory of its source map. */
  onBundle: ((bundle: Bundle, directory: string) => void) | null;
} = { onBundle: null };
