import { layerOf } from './source.ts';

/** The features on which another feature builds. */
const featureBases: Readonly<Record<string, readonly string[]>> = {
  hunt: ['replay'],
  labs: ['explore'],
  lessons: ['explore'],
  replay: ['explore'],
};

const featureOf = (path: string) => /^src\/features\/(\w+)\//.exec(path)?.[1];

/** Checks an import between two features. */
export function adviseFeature(path: string, target: string): string | null {
  const from = featureOf(path);
  const to = featureOf(target);
  if (from === undefined || to === undefined) return null;
  const isAllowed = from === to || featureBases[from]?.includes(to) === true;
  return isAllowed ? null : `this file must not import features/${to}: move what both need to a shared layer`;
}

const layers = ['portable', 'node', 'cli'];

/** Portable code must not import code that needs Node, and neither may import the command line. */
export function adviseLayer(path: string, target: string): string | null {
  const layer = layerOf(target);
  if (layers.indexOf(layer) <= layers.indexOf(layerOf(path))) return null;
  return `${layerOf(path)} code must not import ${target}: take it as an argument, or move this file to ${layer}/`;
}
