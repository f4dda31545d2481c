import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Figure } from '../../src/report/slides/figures.ts';
import { download } from './download.ts';
import { askFigures } from './simulator.ts';
import * as state from './state.ts';

const SVG = 'image/svg+xml';

/** The player's button that draws figures of the run up to the current event. */
export function ShowFigures() {
  const ask = () => {
    const { timeUs, row } = state.moment.value;
    const isShort = state.animation.value!.isWorkedExample || state.order.value!.schedule !== undefined;
    const branchUs = state.branch.value?.steered.takeover.atUs ?? Number.POSITIVE_INFINITY;
    const shownUs = branchUs <= timeUs ? branchUs : state.diagramWindow.value.fromUs;
    const fromUs = isShort ? 0 : Math.max(0, Math.round(shownUs));
    state.playing.value = false;
    askFigures({ rows: row, fromUs, untilUs: Math.round(timeUs) });
  };
  return (
    <button
      type="button"
      title="Draw slides of the run up to this moment"
      disabled={state.progress.value !== null}
      onClick={ask}
    >
      Figures
    </button>
  );
}

/** Previews figures, each as a button that saves it. */
export function Figures({ figures }: { readonly figures: readonly Figure[] }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const { title } = state.animation.value!;
  return (
    <dialog
      class="figure-previews"
      aria-label="Figures"
      ref={dialog}
      // The shortcuts of the page would change the run behind the dialog.
      onKeyDown={(event) => event.stopPropagation()}
      onClose={() => {
        state.figures.value = null;
      }}
    >
      {figures.map(({ name, svg }) => (
        <button key={name} type="button" onClick={() => download(`${title}-${name}.svg`, svg, SVG)}>
          <img alt="" src={`data:${SVG},${encodeURIComponent(svg)}`} />
          Save {name} as SVG
        </button>
      ))}
      <button type="button" class="close" onClick={() => dialog.current!.close()}>
        Close
      </button>
    </dialog>
  );
}
