/**
 * Streaming reads a large entry in chunks (manual, "Streaming"; since 0.6.66, and only from the
 * server to the client). It is the exception to the guarantees: "by design, streaming an entry does
 * not lock access to this entry". The entry can change between two chunks, and the next call then
 * fails.
 *
 *     open_stream ---> token 1, 33 bytes     the token identifies the current content
 *     get_stream(token 1, from 0) ---> chunk
 *                  ... another client updates the entry ...
 *     get_stream(token 1, from 11) ---> conflict
 *
 * The manual's stream tracker has a token and an offset, but the manual does not explain the token.
 * Here it is the entry's version, and the server keeps no state for a stream.
 */
import type { CallEffect, Entry } from './rules.ts';

export type StreamRequest =
  | { readonly type: 'open_stream'; readonly alias: string }
  | {
      readonly type: 'get_stream';
      readonly alias: string;
      readonly token: number;
      readonly offset: number;
      /** Maximum chunk size. */
      readonly buffer_size: number;
    };

/** The reply to `open_stream`, with the tracker's field names. */
export type StreamInfo = { readonly token: number; readonly entry_size: number };

export function openStream({ version, content }: Entry): CallEffect {
  return { opens: { token: version, entry_size: content.length } };
}

export function getStream(
  { version, content }: Entry,
  { token, offset, buffer_size }: Extract<StreamRequest, { type: 'get_stream' }>,
): CallEffect {
  if (version !== token) return { error: 'conflict' };
  if (content.length <= offset) return { error: 'out_of_bounds' };
  return { returns: content.slice(offset, offset + buffer_size) };
}
