// HTTP's chunked encoding (RFC 9112, section 7.1) puts a line with a size between the pieces of a body.

/** Includes the line break that ends the previous chunk, or the headers. */
const SIZE_LINE = /\r\n([\da-f]{1,8})(?:;[^\r\n]*)?\r\n/gi;
const LINE_BREAK = '\r\n';

type Range = readonly [start: number, end: number];

/** Masks a byte stream as if its chunks were joined, and keeps their framing. `mask` must keep the length. */
export function maskedAcrossChunks(bytes: string, mask: (bytes: string) => string): string {
  const ranges = rangesBetweenSizeLines(bytes);
  if (ranges.length === 1) return bytes;
  const masked = mask(ranges.map(([start, end]) => bytes.slice(start, end)).join(''));
  let result = '';
  let taken = 0;
  for (const [start, end] of ranges) {
    result += bytes.slice(result.length, start) + masked.slice(taken, taken + end - start);
    taken += end - start;
  }
  return result;
}

/** A trace may lack the headers, so a chunk is recognised by a size that leads to a line break or beyond the stream. */
function rangesBetweenSizeLines(bytes: string): readonly Range[] {
  const ranges: Range[] = [];
  const sizeLine = new RegExp(SIZE_LINE);
  let start = 0;
  for (let line = sizeLine.exec(bytes); line !== null; line = sizeLine.exec(bytes)) {
    const endOfChunk = sizeLine.lastIndex + Number.parseInt(line[1]!, 16);
    const isComplete = bytes.startsWith(LINE_BREAK, endOfChunk);
    if (isComplete || endOfChunk + LINE_BREAK.length >= bytes.length) {
      ranges.push([start, line.index]);
      start = sizeLine.lastIndex;
    } else sizeLine.lastIndex -= LINE_BREAK.length;
    // The data of a chunk may look like a size.
    if (isComplete) sizeLine.lastIndex = endOfChunk;
  }
  return [...ranges, [start, bytes.length]];
}
