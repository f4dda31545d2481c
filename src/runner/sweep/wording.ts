export function seedCount(seeds: number): string {
  return seeds === 1 ? '1 seed' : `${withCommas(seeds)} seeds`;
}

export function withCommas(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}
