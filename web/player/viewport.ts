import { signal } from '@preact/signals';

const measure = () => ({ width: innerWidth, height: innerHeight });

/** The size of the browser window. */
export const viewport = signal(measure());
addEventListener('resize', () => {
  viewport.value = measure();
});

/** True in the layout for a projector, which `#present` in the URL selects. */
export const presenting = signal(new URLSearchParams(location.hash.slice(1)).has('present'));

export function togglePresentation(): void {
  presenting.value = !presenting.value;
}

/** Returns the magnification at which the presentation layout fills the window. */
export function presentationZoom(): number {
  const { width, height } = viewport.value;
  return Math.max(1, Math.min(width / 1000, height / 540));
}
