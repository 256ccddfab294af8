/** Compresses, hashes and encodes bytes. */
import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import * as zlib from 'node:zlib';

export function toBase64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64');
}

export function fromBase64(text: string): Uint8Array {
  return Buffer.from(text, 'base64');
}

export async function sha256(bytes: Uint8Array): Promise<Uint8Array> {
  return createHash('sha256').update(bytes).digest();
}

export function gzip(bytes: Uint8Array): Promise<Uint8Array> {
  return promisify(zlib.gzip)(bytes);
}

/**
 * Compresses bytes as far as possible, without a header.
 * @param dictionary what the bytes probably repeat
 */
export function deflate(bytes: Uint8Array, dictionary?: Uint8Array): Uint8Array {
  return zlib.deflateRawSync(bytes, { level: 9, ...(dictionary && { dictionary }) });
}

/**
 * Decompresses what `deflate` has written.
 * @throws RangeError if the result has more than `most` bytes; Error if the bytes are damaged
 */
export function inflate(bytes: Uint8Array, most: number, dictionary?: Uint8Array): Uint8Array {
  return zlib.inflateRawSync(bytes, { maxOutputLength: most, ...(dictionary && { dictionary }) });
}
