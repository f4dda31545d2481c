import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

/** Widths are fractional, but the scroll position is rounded. */
const ROUNDING_PX = 1;
/** A step leaves part of the previous columns in sight. */
const STEP = 0.6;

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
  const step = (direction: number) => frame.current!.scrollBy(direction * STEP * frame.current!.clientWidth, 0);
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
