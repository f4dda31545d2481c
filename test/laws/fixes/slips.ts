/** A kind of slip: a pattern, and each of the texts that a user may write in its place. */
type Slip = readonly [pattern: RegExp, ...replacements: string[]];

export const SLIPS: Readonly<Record<string, readonly Slip[]>> = {
  spelling: [
    [/\b([a-z])([a-z])([a-z])([a-zA-Z-]*):/g, '$1$3$2$4:', '$1$3$4:', '$1$2$2$3$4:'],
    [/\b([a-z]{2})([a-z])([a-z])([a-z])([a-z]*):/g, '$1$4$3$2$5:'],
    [/(: \[?[a-zA-Z]{3})[a-z]([a-z-]+)/g, '$1$2'],
  ],
  units: [
    [/(\d)(ms|s|%|\/s|\/m|[KM]B\/s|[MG]B|ppm|x)(?!\w)/g, '$1'],
    [/(\d)s\b/g, '$1sec', '$1 seconds'],
    [/ (\d+)ms\b/g, ' $1000000ns'],
    [/ (\d+)\.\.(\d+)ms\b/g, ' $1000000..$2000000ns'],
    [/(\d)m\b/g, '$1mn', '$1min'],
    [/ (\d+)ppm/g, ' $1000ppb'],
    [/(\d)000\/s/g, '$1/ms'],
    [/125KB\/s/g, '1Mbps', '1Mb/s', '1mb/s', '1000kbit/s'],
    [/(\d[a-z]*)\.\.(\d)/g, '$1-$2'],
    [/(\d)\.(\d)/g, '$1,$2'],
  ],
  words: [
    [/\bfor:/g, 'duration:', 'time:'],
    [/\bat:/g, 'time:', 'start:', 'after:'],
    [/\btimes:/g, 'time:', 'count:'],
    [/\b(offset|drift|jump):/g, 'skew:'],
    [/\bcrash:/g, 'restart:'],
    [/\batMost:/g, 'max:'],
    [/^(faults|nemesis):/gm, 'chaos:'],
    [/^about:/gm, 'todo:', 'notes:', 'description:'],
  ],
  names: [[/, us-west: \[n3\]/g, '']],
  layout: [
    [/^ +(\w+:)/gm, '$1', '      $1'],
    [/^( *\w+): /gm, '$1 ', '$1:'],
    [/'(.*: .*)'/g, '$1'],
    [/^protocol: \{ use: ([\w-]+), (.*) \}$/gm, 'protocol: $1\nparams: { $2 }'],
    [/^run: \{ for: (\w+), /gm, 'duration: $1\nrun: { '],
    [/^faults:(?=\n +- at)/gm, 'nemesis:'],
  ],
};

/** Returns every text that differs from a scenario by one slip outside its comments. */
export function spoiled(text: string, slips: readonly Slip[]): readonly string[] {
  return slips.flatMap(([pattern, ...replacements]) =>
    [...text.matchAll(pattern)].flatMap((match) => {
      const [before, after] = [text.slice(0, match.index), text.slice(match.index + match[0].length)];
      if (/#[^\n]*$/.test(before)) return [];
      return replacements.map((by) => before + by.replace(/\$(\d)/g, (_, group) => match[Number(group)]!) + after);
    }),
  );
}
