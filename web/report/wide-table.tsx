import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** Widths are fractional, but the scroll position is rounded. */
const ROUNDING_PX = 1;

/** Returns the distance to scroll so that the next column that is cut off becomes the first in sight. */
function stepIn(frame: HTMLElement, direction: 1 | -1): number {
  const rows = [...frame.querySelectorAll('tr')].map(({ cells }) => [...cells]);
  const cells = rows.reduce((longest, row) => (row.length > longest.length ? row : longest));
  const isPinned = (cell: Element) => getComputedStyle(cell).position === 'sticky';
  const boxOf = (element: Element) => element.getBoundingClientRect();
  const { left: edge, right } = boxOf(frame);
  // The pinned names of the rows cover the columns that scroll under them.
  const left = Math.max(edge, ...cells.filter(isPinned).map((cell) => boxOf(cell).right));
  const columns = cells.filter((cell) => !isPinned(cell)).map(boxOf);
  const distance =
    direction === 1
      ? (columns.find((column) => column.right > right + ROUNDING_PX)?.left ?? right) - left
      : right - (columns.findLast((column) => column.left < left - ROUNDING_PX)?.right ?? left);
  // A column may be wider than the room for it.
  return direction * (distance > ROUNDING_PX ? distance : right - left);
}

/** A table that scrolls sideways on a narrow screen, so it must be reachable with the keyboard. */
export function WideTable({ label, children }: { readonly label: string; readonly children: ComponentChildren }) {
  const frame = useRef<HTMLDivElement>(null);
  const hidden = useSignal({ left: false, right: false });
  const measure = () => {
    const { scrollLeft, scrollWidth, clientWidth } = frame.current!;
    hidden.value = { left: scrollLeft > ROUNDING_PX, right: scrollWidth - clientWidth - scrollLeft > ROUNDING_PX };
  };
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    observer.observe(frame.current!);
    return () => observer.disconnect();
  }, []);
  const step = (direction: 1 | -1) => frame.current!.scrollBy(stepIn(frame.current!, direction), 0);
  const { left, right } = hidden.value;
  return (
    <div>
      {(left || right) && (
        <p class="more-columns">
          <button type="button" hidden={!left} onClick={() => step(-1)}>
            ‹ more columns
          </button>
          <button type="button" hidden={!right} onClick={() => step(1)}>
            more columns ›
          </button>
        </p>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: see above */}
      <div class="wide-table" tabIndex={0} ref={frame} onScroll={measure}>
        <table aria-label={label}>{children}</table>
      </div>
    </div>
  );
}
