import { instant } from '../../core/base/text/quantities.ts';
import { processOf } from '../../core/faults/traits.ts';
import type { FaultEpisode, RunResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { entryAt, episodeInWords, hitInWords } from '../faults-in-words.ts';
import type { Painter } from '../painter.ts';
import { flow, hang, headingWidth, printable, section, widthOf } from './text.ts';

/** Lists the faults of each run with their targets and times, and the faults that never fired. */
export function injectedLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const { faults, nemesis } = result.scenario;
  if (faults.length === 0 && nemesis === null) return [];
  const width = columns - headingWidth;
  const lines: string[] = [];
  for (const run of result.runs) {
    const start = `${painter.dim(`seed ${run.seed}`)}  `;
    lines.push(...hang(start, flow(injectedInto(run, result), ' · ', width - widthOf(start))));
  }
  return section(painter.dim('injected'), lines);
}

function injectedInto(run: RunResult, result: ScenarioResult): readonly string[] {
  const fired = new Set(run.faults.map(({ entry }) => entry));
  const silent = result.scenario.faults.filter(({ path }) => !fired.has(path));
  const pieces = [
    ...run.faults.map((episode) => `${what(episode, result)} ${when(episode)}`),
    ...silent.map(({ path }) => `${path} never`),
  ];
  return pieces.length === 0 ? ['nothing'] : pieces;
}

function what(episode: FaultEpisode, result: ScenarioResult): string {
  const { entry, verb, nodes } = episode;
  const written = entryAt(result.scenario, entry);
  const kind = written?.subject.kind;
  if (kind === 'target') return hitInWords(verb, nodes, [], processOf(written!));
  const words = episodeInWords(result, episode);
  return kind === 'link' ? `${words} (${printable(nodes.join(' '))})` : words;
}

function when({ startUs, endUs, waitedUs }: FaultEpisode): string {
  const waited = waitedUs > 0 ? ` after waiting ${instant(waitedUs)}` : '';
  if (endUs === startUs) return `at ${instant(startUs)}${waited}`;
  return `${instant(startUs)} to ${endUs === null ? 'the end' : instant(endUs)}${waited}`;
}
