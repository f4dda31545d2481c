/** A warning may contain values that differ every time, so their number is limited. */
const MOST_WARNINGS = 5;

/** Adds the warnings that differ from the known ones in more than their numbers, such as that of a node. */
export function withWarnings(known: readonly string[], added: readonly string[] = []): readonly string[] {
  if (added.length === 0 || known.length >= MOST_WARNINGS) return known;
  const all = [...known];
  for (const warning of added) {
    if (!all.some((each) => each === warning || shapeOf(each) === shapeOf(warning))) all.push(warning);
  }
  return all;
}

function shapeOf(warning: string): string {
  return warning.replace(/\d+/g, '');
}
