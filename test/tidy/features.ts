import { layerOf } from './source.js';

/** The only files outside `features/` that may import it. This list may only shrink. */
export const featureUsers: readonly string[] = [
  'src/cli/commands/completion.ts',
  'src/cli/commands/merge.ts',
  'src/cli/commands/replay.ts',
  'src/cli/commands/run.ts',
  'src/cli/program.ts',
  'src/cli/syntax/reference.ts',
  'src/cli/syntax/reports.ts',
  'src/cli/syntax/searches.ts',
  'src/jobs/job.ts',
  'src/jobs/registry.ts',
  'src/platform/formats/artifact-document.ts',
  'src/platform/formats/read-report.ts',
  'src/platform/formats/recording.ts',
  'src/platform/formats/report-schema.ts',
  'src/platform/index.ts',
  'src/platform/load/isolated-scenario.ts',
  'src/platform/load/module-state.ts',
  'src/platform/pool/drive.ts',
  'src/platform/project/project-file.ts',
  'src/report/hands-on.ts',
  'src/report/page/opening.ts',
  'src/report/page/order.ts',
  'src/report/page/sweep-page.ts',
  'src/report/reporters/command-report.ts',
  'src/report/reporters/default-text.ts',
  'src/report/reporters/html.ts',
  'src/report/reporters/json.ts',
  'src/report/reporters/reporter.ts',
];

/** The features on which another feature builds. */
const featureBases: Readonly<Record<string, readonly string[]>> = { labs: ['explore'], lessons: ['explore'] };

const featureOf = (path: string) => /^src\/features\/(\w+)\//.exec(path)?.[1];

/** Checks an import of `target`, which is a file of a feature. */
export function adviseFeature(path: string, target: string): string | null {
  const from = featureOf(path);
  const to = featureOf(target)!;
  const isAllowed =
    from === undefined ? featureUsers.includes(path) : from === to || featureBases[from]?.includes(to) === true;
  return isAllowed ? null : `this file must not import features/${to}: move what both need to a shared layer`;
}

const layers = ['portable', 'node', 'cli'];

/** Portable code must not import code that needs Node, and neither may import the command line. */
export function adviseLayer(path: string, target: string): string | null {
  const layer = layerOf(target);
  if (layers.indexOf(layer) <= layers.indexOf(layerOf(path))) return null;
  return `${layerOf(path)} code must not import ${target}: take it as an argument, or move this file to ${layer}/`;
}
