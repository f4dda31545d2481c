import { download } from './download.ts';
import { exportDiagram } from './simulator.ts';
import * as state from './state.ts';

const formats = [
  { format: 'svg', label: 'SVG', extension: 'svg', type: 'image/svg+xml' },
  { format: 'mermaid', label: 'Mermaid', extension: 'mmd', type: 'text/plain' },
] as const;

/** Buttons that save the time window of the message diagram as a sequence diagram. */
export function Export() {
  const save = async ({ format, extension, type }: (typeof formats)[number]) => {
    const { title } = state.animation.value!;
    const { fromUs, toUs } = state.diagramWindow.value;
    const part = { fromUs: Math.max(0, Math.round(fromUs)), untilUs: Math.round(Math.min(toUs, state.limitUs.value)) };
    const name = `${title}-${Math.round(part.fromUs / 1000)}ms.${extension}`;
    download(name, await exportDiagram({ format, ...part }), type);
  };
  return formats.map((each) => (
    <button
      type="button"
      key={each.format}
      class="copy"
      title="Save the time window of the message diagram as a sequence diagram. Zoom to change the window."
      disabled={state.progress.value !== null}
      onClick={() => save(each)}
    >
      Save {each.label}
    </button>
  ));
}
