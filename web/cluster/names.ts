/** The number of characters that a circle has room for. */
const LONGEST_INSIDE = 5;

/** Returns the text in a node's circle. For a longer name, that is only its number, and its label gives the whole name. */
export function inscriptionOf(name: string): string {
  return name.length <= LONGEST_INSIDE ? name : (/\d+$/.exec(name)?.[0] ?? '');
}
