import { signal } from '@preact/signals';

const measure = () => ({ width: innerWidth, height: innerHeight });

/** The size of the browser window. */
export const viewport = signal(measure());
addEventListener('resize', () => {
  viewport.value = measure();
});

/** True if the player covers the rest of its page, such as the playground's editor. `#present` in the URL selects this. */
export const presenting = signal(new URLSearchParams(location.hash.slice(1)).has('present'));

export const isTouchScreen = (): boolean => matchMedia('(pointer: coarse)').matches;
