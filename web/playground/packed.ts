/** Compresses text and encodes it as URL-safe base64, so that a scenario fits in a link. */
export async function pack(text: string): Promise<string> {
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  const bytes = await new Response(packed).bytes();
  return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
}

/** The size limit of a scenario, which also guards against decompression bombs in links. */
const MOST_BYTES = 1_000_000;

/** @throws RangeError if the text is too long, and another error if the input is not valid packed text */
export async function unpack(packed: string): Promise<string> {
  const bytes = Uint8Array.fromBase64(packed, { alphabet: 'base64url' });
  const decoder = new TextDecoder();
  let text = '';
  let read = 0;
  for await (const chunk of new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))) {
    read += chunk.length;
    if (read > MOST_BYTES) throw new RangeError('The scenario in this link is too long.');
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}
