declare module 'seedrandom/lib/alea.js' {
  /** Johannes Baagøe's generator, which returns uniform 32-bit random numbers in [0, 1). */
  export default function alea(seed: string, options?: { state: true }): () => number;
}
