import { useComputed, useSignal } from '@preact/signals';
import { useCallback, useMemo, useRef } from 'preact/hooks';
import type { HistoryPicture, PicturedOperation } from '../../src/report/page/history-picture.ts';
import { type Frame, Picture } from '../player/pictures/canvas.tsx';
import { drawDiagram, KINDS, kindOf } from './draw.ts';
import { barsOf, GUTTER, isInConflict, rowsOf, Scale, spanOf, zoomed } from './layout.ts';

/** The number of operations in view when a history without a conflict opens. */
const FIRST_OPERATIONS = 30;
const ZOOM_STEP = 2;

/** Draws operations as bars in event order, in rows that name their processes. */
export function HistoryDiagram({ picture }: { readonly picture: HistoryPicture }) {
  const { bars, conflict, whole, keys, kinds } = useMemo(() => {
    const { operations } = picture;
    const bars = barsOf(operations);
    const keys = [...new Set(operations.map(({ key }) => key))].sort();
    return {
      bars,
      conflict: bars.filter(isInConflict),
      whole: spanOf(bars),
      keys,
      kinds: new Set(operations.map(kindOf)),
    };
  }, [picture]);
  const span = useSignal(spanOf(conflict.length > 0 ? conflict : bars.slice(0, FIRST_OPERATIONS)));
  const key = useSignal(keys.length > 1 ? (conflict[0]?.operation.key ?? null) : null);
  const pointed = useSignal<PicturedOperation | null>(null);
  const rows = useComputed(() => {
    const ofKey = bars.filter((bar) => key.value === null || bar.operation.key === key.value || isInConflict(bar));
    return rowsOf(ofKey, span.value);
  });
  const draw = useCallback((frame: Frame) => drawDiagram(frame, rows.value, span.value, pointed.value), []);
  const drag = useRef({ x: 0, span: span.value });
  const point = (x: number, y: number, width: number) => {
    pointed.value = new Scale(rows.value.length, span.value, width).barAt(rows.value, x, y)?.operation ?? null;
  };
  const zoom = (factor: number, anchor = 0.5) => {
    span.value = zoomed(span.value, factor, anchor, whole);
  };
  const show = (some: typeof bars) => {
    span.value = spanOf(some);
  };
  return (
    <div class="diagram">
      <ul class="kinds" aria-label="Legend">
        {Object.entries(KINDS)
          .filter(([kind]) => kinds.has(kind as keyof typeof KINDS))
          .map(([kind, { colour, words }]) => (
            <li key={kind}>
              <i class={kind} style={{ background: `var(--${colour})` }} />
              {words}
            </li>
          ))}
      </ul>
      <div class="tools">
        {conflict.length > 0 && (
          <button type="button" onClick={() => show(conflict)}>
            Show conflict
          </button>
        )}
        <button type="button" onClick={() => show(bars)}>
          All
        </button>
        <button type="button" aria-label="Zoom out" title="Zoom out (Ctrl+scroll)" onClick={() => zoom(1 / ZOOM_STEP)}>
          −
        </button>
        <button type="button" aria-label="Zoom in" title="Zoom in (Ctrl+scroll)" onClick={() => zoom(ZOOM_STEP)}>
          +
        </button>
        {keys.length > 1 && (
          <select
            aria-label="Key"
            value={key.value ?? ''}
            onChange={(event) => {
              key.value = event.currentTarget.value || null;
            }}
          >
            <option value="">all keys</option>
            {keys.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        )}
        {picture.left > 0 && <span>{picture.left.toLocaleString('en')} operations are not shown</span>}
        <span class="pointed">{detailsOf(pointed.value)}</span>
      </div>
      <div
        class="canvas"
        style={{ height: `${Scale.heightOf(rows.value.length)}px` }}
        onWheel={(event) => {
          // The diagram may be taller than the window, so the wheel alone scrolls the page. A pinch also sets this key.
          if (!event.ctrlKey) return;
          event.preventDefault();
          zoom(
            1.2 ** (-event.deltaY / 50),
            Math.max(0, event.offsetX - GUTTER) / (event.currentTarget.clientWidth - GUTTER),
          );
        }}
      >
        <Picture
          label={`${picture.operations.length} operations, by process`}
          draw={draw}
          drags
          onPoint={(x, y, { width }, event) => {
            if (event.type === 'pointerdown') drag.current = { x, span: span.value };
            else {
              const { from, events } = drag.current.span;
              const moved = ((x - drag.current.x) * events) / (width - GUTTER);
              span.value = zoomed({ from: from - moved, events }, 1, 0, whole);
            }
            point(x, y, width);
          }}
          onHover={(x, y, canvas) => point(x, y, canvas.clientWidth)}
        />
      </div>
    </div>
  );
}

function detailsOf(operation: PicturedOperation | null): string {
  if (operation === null) return 'Point at a bar for its details, and drag to move.';
  const { who, label, key, lines } = operation;
  const place = `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`;
  return `${who} · ${label}${key === '' ? '' : ` · ${key}`} · ${place}`;
}
