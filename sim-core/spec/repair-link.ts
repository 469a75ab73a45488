/** Repair of links that email and chat programs have encoded again or extended. */

/**
 * Restores a `#` that an email or chat program percent-encoded, possibly more than once (`%2523`).
 * An encoded `#` inside the query is part of a search text and is left alone.
 */
export function restoreHash(address: string): string {
  return address.replace(/^([^?#]*?)%(?:25)*23(?=\/|%(?:25)*2f)/i, '$1#');
}

/** Removes trailing punctuation, which some email and chat programs include in a link. */
export function trimPunctuation(link: string): string {
  return link.replace(/[.,;:!?)>\]}"'’”»]+$/, '');
}

/** Restores a percent-encoded `?`, as `restoreHash` does for `#`. */
export function restoreQuery(hash: string): string {
  let restored = trimPunctuation(hash);
  for (let times = 0; times < MAX_ENCODING_LAYERS; times++) {
    if (restored.includes('?') || !/%(?:25)*3f/i.test(restored)) break;
    restored = decodeText(restored);
  }
  return restored;
}

/** Maximum number of layers of percent-encoding to undo. */
const MAX_ENCODING_LAYERS = 4;

/**
 * Splits a query, reading `seed%3D7%26at%3D12` as `seed=7&at=12`. Only the search text and text
 * parameters (`t.`) may contain an encoded `=` or `&`.
 */
export function splitQuery(query: string, times = 0): string[] {
  return query.split(/&(?:amp;)?/).flatMap((written) => {
    const isWhole = /^find=|=t\./.test(written) || !/^[^=]*%(?:25)*3d|%(?:25)*26/i.test(written);
    return isWhole || times === MAX_ENCODING_LAYERS
      ? [written]
      : splitQuery(decodeText(written), times + 1);
  });
}

/** Percent-decodes a string, or returns it unchanged if the encoding is invalid. */
export function decodeText(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
