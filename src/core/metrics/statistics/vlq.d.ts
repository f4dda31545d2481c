// The package has declarations, but its `exports` do not lead to them.
declare module 'vlq' {
  export function encode(numbers: readonly number[]): string;
  export function decode(text: string): number[];
}
