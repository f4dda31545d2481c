import type { ComponentChildren } from 'preact';

/** Shows text with its own line breaks. Long lines scroll, so the element must be reachable with the keyboard. */
export function Preformatted({ children }: { readonly children: ComponentChildren }) {
  // biome-ignore lint/a11y/noNoninteractiveTabindex: see above
  return <pre tabIndex={0}>{children}</pre>;
}
