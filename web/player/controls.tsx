import { advance, canUndo, isPuzzle, retreat, undo } from '../branch/branch.ts';
import { Icon } from './icon.tsx';
import { toggle } from './playback.ts';
import { Share } from './share.tsx';
import * as state from './state.ts';
import { TimeBar } from './time-bar.tsx';

const { playing, showsPanels } = state;

export function Controls() {
  return (
    <div class="controls" role="toolbar" aria-label="Player">
      <Stepping />
      <TimeBar />
      <Undo />
      <Share />
      <button
        type="button"
        title="Messages, timeline, seeds, planted bugs and exports (d)"
        aria-expanded={showsPanels.value}
        onClick={state.togglePanels}
      >
        Details
      </button>
    </div>
  );
}

export function Stepping() {
  return (
    <>
      <button type="button" aria-label="Previous decision" title="Previous decision (←)" onClick={retreat}>
        <Icon path="M4 3v10M13 3 6 8l7 5z" />
      </button>
      {!isPuzzle() && (
        <button
          type="button"
          class="play"
          aria-label={playing.value ? 'Pause' : 'Play'}
          title="Play or pause (space)"
          onClick={toggle}
        >
          <Icon path={playing.value ? 'M4 3h3v10H4zM9 3h3v10H9z' : 'M4 2l9 6-9 6z'} />
        </button>
      )}
      <button type="button" aria-label="Next decision" title="Next decision (→)" onClick={advance}>
        <Icon path="M12 3v10M3 3l7 5-7 5z" />
      </button>
    </>
  );
}

export function Undo() {
  return (
    <button type="button" class="undo" title="Take back your last action (u)" aria-disabled={!canUndo()} onClick={undo}>
      Undo
    </button>
  );
}
