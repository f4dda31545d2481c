import { bufferOf, waitForEnd } from './support.ts';

type Source = AsyncIterable<unknown>;

async function buffer(source: Source): Promise<Buffer<ArrayBuffer>> {
  const chunks = [];
  for await (const chunk of source) chunks.push(bufferOf(chunk));
  return Buffer.concat(chunks);
}

const text = async (source: Source) => new TextDecoder().decode(await buffer(source));

const consumers = {
  buffer,
  text,
  json: async (source: Source) => JSON.parse(await text(source)),
  arrayBuffer: async (source: Source) => new Uint8Array(await buffer(source)).buffer,
  blob: async (source: Source) => new Blob([await buffer(source)]),
};
waitForEnd(consumers, ['buffer', 'text', 'json', 'arrayBuffer', 'blob']);

export default consumers;
