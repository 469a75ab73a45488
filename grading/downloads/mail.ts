/** E-mail input: decodes senders' names and quoted-printable text. Line numbers do not change. */
import { strFromU8, strToU8 } from 'fflate';

export function decodeMail(text: string): string {
  const decoded = text.replaceAll(/^From:.*(?:\n[ \t]+(?:=\?|<\S+@).*)*/gm, (header) => {
    const lines = header.split('\n');
    const unfolded = lines.join('').replaceAll(/\?=\s+=\?/g, '?==?');
    return unfolded.replaceAll(ENCODED_WORD, decodeWord) + '\n'.repeat(lines.length - 1);
  });
  return decodeQuotedPrintable(decoded);
}

/** RFC 2047. */
const ENCODED_WORD = /=\?([\w-]+)\?([BQ])\?([^?\s]*)\?=/gi;

function decodeWord(word: string, charset: string, encoding: string, data: string): string {
  try {
    const binary = /b/i.test(encoding) ? atob(data) : unquote(data.replaceAll('_', ' '));
    return new TextDecoder(charset).decode(strToU8(binary, true)).replaceAll('\n', ' ');
  } catch {
    // The character set is unknown, or the data is damaged.
    return word;
  }
}

/** Returns a character for each byte. */
function unquote(text: string): string {
  return text.replaceAll(/=([\da-f]{2})/gi, (_, hex: string) => {
    return String.fromCharCode(Number.parseInt(hex, 16));
  });
}

/** Joins soft line breaks (RFC 2045). Empty lines are added so that line numbers stay right. */
function decodeQuotedPrintable(text: string): string {
  const isEncoded = /^Content-Transfer-Encoding: *quoted-printable/im.test(text);
  if (!isEncoded && !(text.includes('=\n') && /=(?:=\n)?3(?:=\n)?D/.test(text))) return text;
  return text
    .replaceAll(/^(?:.*=\n)+.*/gm, (lines) => {
      const pieces = lines.split('=\n');
      return pieces.join('') + '\n'.repeat(pieces.length - 1);
    })
    .replaceAll(/(?:=[2-9A-F][\dA-F])+/g, (bytes) => {
      return strFromU8(strToU8(unquote(bytes), true));
    });
}
