import type { ComponentChildren } from 'preact';

/** Shows text with its own line breaks. Long lines scroll, so the element must be reachable with the keyboard. */
export function Preformatted(props: { readonly children: ComponentChildren; readonly class?: string }) {
  // biome-ignore lint/a11y/noNoninteractiveTabindex: see above
  return <pre tabIndex={0} {...props} />;
}
