import { defaultOf } from '../../scenario/fields/leaf.js';
import { type Document, loadScenarios, type Registry } from '../../scenario/index.js';
import type { Scenario } from '../../scenario/scenario.js';

/** A shrunk file is loaded with today's presets, so it must state each option that the preset of a stored run did not set. */
export function withFormerOptions(document: Document, stored: Scenario, registry: Registry): Document {
  if (stored.preset === undefined || stored.run.release === undefined) return document;
  const [today = stored] = loadScenarios({ file: stored.file, text: JSON.stringify(document), registry }).scenarios;
  const former = Object.entries(stored.protocol.options)
    .filter(([name, field]) => field.default !== null && stored.options[name] === defaultOf(field))
    .filter(([name]) => stored.options[name] !== today.options[name])
    .map(([name, field]) => [name, field.default]);
  return { ...document, protocol: { ...(document.protocol as Document), ...Object.fromEntries(former) } };
}
