import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { viewport } from './viewport.ts';

/** The number of rows that are rendered on each side of the current row, and added when the user scrolls to an end. */
const STEP = 30;
/** The distance from an end of the list, in pixels, at which more rows are added. */
const NEAR = 80;

/**
 * Renders only a part of a long scrolling list. The row with `aria-current` is scrolled into view whenever it changes.
 * More rows are rendered as the user scrolls.
 *
 * @param at the index of the first row that has not happened yet
 */
export function useRowWindow(rows: readonly unknown[], at: number) {
  const ref = useRef<HTMLOListElement>(null);
  const [grown, setGrown] = useState({ rows, at, before: STEP, after: STEP });
  const { before, after } = grown.rows === rows && grown.at === at ? grown : { before: STEP, after: STEP };
  const [first, end] = [Math.max(0, at - before), Math.min(rows.length, at + after)];
  /** The distance from the scroll position to the end of the list before rows were added at its start. */
  const fromEnd = useRef<number | null>(null);
  useLayoutEffect(() => {
    const list = ref.current!;
    const current = list.querySelector<HTMLElement>('[aria-current]');
    const bottom = current === null ? 0 : current.offsetTop + current.offsetHeight;
    list.scrollTop = Math.min(current?.offsetTop ?? 0, bottom - 0.6 * list.clientHeight);
  }, [rows, at, viewport.value]);
  useLayoutEffect(() => {
    if (fromEnd.current !== null) ref.current!.scrollTop = ref.current!.scrollHeight - fromEnd.current;
    fromEnd.current = null;
  });
  const onScroll = () => {
    // A scroll event can arrive after the list has been removed.
    if (ref.current === null) return;
    const { scrollTop, scrollHeight, clientHeight } = ref.current;
    if (first > 0 && scrollTop < NEAR) {
      fromEnd.current = scrollHeight - scrollTop;
      setGrown({ rows, at, before: before + STEP, after });
    } else if (end < rows.length && scrollHeight - scrollTop - clientHeight < NEAR) {
      setGrown({ rows, at, before, after: after + STEP });
    }
  };
  return { first, end, ref, onScroll };
}
