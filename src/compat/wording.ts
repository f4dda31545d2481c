// Users' files quote messages whose wording has since changed.

/**
 * Lessons find events by matching their text, so lessons written for an earlier release must be matched against that
 * release's wording.
 */
const FORMER_WORDING: readonly (readonly [current: RegExp, former: string])[] = [
  [/ invokes /, ' asks for '],
  [/^([^:]*) returns /, '$1 is answered '],
  [/ succeeds after /, ' is done after '],
  [/^(\S+) resumes/, '$1 goes on'],
  [/^(\S+) stops/, '$1 crashes'],
  [/ truncates (\S+) to /, ' cuts $1 back to '],
  [/ adopts configuration (.*) from entry (\d+)/, ' knows $1 as the members from entry $2 on'],
  [/ changes the members to ([^{]*)/, ' makes $1 the members '],
  [/ is lost in transit/, ' is lost on the way'],
  [/ is blocked$/, ' is cut off'],
  [/ is dropped because the receiver is down/, ' finds its receiver down'],
  [/ outcome unknown/, ' whether it took effect is unknown'],
  [/ all faults end, except permanent ones/, ' faults end, unless forever'],
];

export function inFormerWording(line: string): string {
  return FORMER_WORDING.reduce((text, [current, former]) => text.replace(current, former), line);
}

/** Before 0.7.0, a cause could end with the frame in which a runtime exits, and scenarios have copied such causes. */
const RUNTIME_EXIT =
  /(?<=^exited .*) at (runtime\.exit.*|_[eE]xit \(.*\)|.+ \((lib)?(python|jvm|java|jli|node)[^():]*\))$/;

/** Rewrites an entry of `expect.known` so that it matches the cause as it is worded today. */
export function upgradeKnownCause(entry: string): string {
  return entry.replace(RUNTIME_EXIT, '');
}
