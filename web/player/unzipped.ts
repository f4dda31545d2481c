/** Decodes the gzipped, base64-encoded content of a page element. */
export async function unzipped(id: string): Promise<Blob> {
  const packed = document.getElementById(id)!.textContent!;
  const bytes = Uint8Array.fromBase64(packed);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).blob();
}
