import seedrandom from 'seedrandom';

export function shuffled<T>(items: readonly T[], seed: string): T[] {
  const random = seedrandom(seed);
  const ranked = items.map((item) => ({ item, rank: random() }));
  return ranked.sort((one, other) => one.rank - other.rank).map(({ item }) => item);
}
