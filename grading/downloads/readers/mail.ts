/** E-mail input. `postal-mime` decodes the parts of a mail, in the charsets that they declare. */
import { strFromU8, strToU8 } from 'fflate';
import PostalMime, { decodeWords } from 'postal-mime';
import { ENCODING_ERROR, decodeFileText } from '../../../sim-core/base/text/file-text.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { ENCODED_PART } from './text.ts';
import type { Owner } from './owner.ts';
import { findSpeaker } from './speaker.ts';

/** True for a saved mail or mailbox that starts with a header. */
export function isMail(path: string, bytes: Uint8Array): boolean {
  const start = String.fromCharCode(...bytes.subarray(0, 100));
  return /\.(?:eml|mbox)$/i.test(path) && /^(?:From |[\w-]+:(?!\/))/.test(start);
}

export interface Mail {
  /** Empty if the mail names no sender. */
  readonly sender: Owner;
  /** The sender, the subject and the content. */
  readonly text: Result<string>;
}

export async function readMails(bytes: Uint8Array): Promise<readonly Mail[]> {
  // A mailbox is split as bytes, because each mail has its own charsets.
  const sources = strFromU8(bytes, true).split(/^From \S+ +\w{3} \w{3} .*\r?\n/m);
  const mails: Mail[] = [];
  for (const source of sources) if (source.trim() !== '') mails.push(await readMail(source));
  return mails;
}

/** @param source has one character for each byte */
async function readMail(source: string): Promise<Mail> {
  const prepared = declareUtf8(source)
    // The library applies a part's charset only if the part is shown with the body.
    .replaceAll(/^(Content-Disposition:\s*)attachment/gim, '$1inline')
    // A replacement character in the result then shows that a charset was wrong.
    .replaceAll(/\xef\xbf\xbd|=EF=BF=BD/gi, '?');
  const mail = await PostalMime.parse(strToU8(prepared, true)).catch(() => null);
  if (mail === null) return { sender: {}, text: err('This e-mail is damaged. Save it as text.') };
  const from = mail.headers.find(({ key }) => key === 'from');
  const header = from ? unfoldSenders(`From: ${from.value}`) : '';
  const lines = [header, mail.subject ? `Subject: ${mail.subject}` : '', ''];
  lines.push(mail.text ?? '', mail.html ?? '', ...mail.attachments.map(() => ENCODED_PART));
  const text = lines.join('\n').replaceAll(/\r\n?/g, '\n');
  const [rawHeader = 'From:'] = /^From:.*(?:\r?\n[ \t].*)*/im.exec(source) ?? [];
  const isSenderGarbled = header.includes('\ufffd') || !decodeFileText(strToU8(rawHeader, true)).ok;
  return {
    sender: (isSenderGarbled ? null : findSpeaker(header)) ?? {},
    text: isSenderGarbled || text.includes('\ufffd') ? err(ENCODING_ERROR) : ok(text),
  };
}

/** The headers at the start of a mail, or after a line that may be the boundary of a part. */
const HEADERS = /(^|\n--(.+)\r?\n)((?:(?:[\w-]+:|[ \t]).*\r?\n)*)/g;

/** Declares UTF-8 for each text that has no charset, where the library would guess Windows-1252. */
function declareUtf8(source: string): string {
  const boundaries = [...source.matchAll(/boundary="?([^";\r\n]+)/gi)].map(([, name]) => name);
  return source.replaceAll(HEADERS, (all, start, boundary: string | undefined, headers: string) => {
    if (boundary !== undefined && !boundaries.includes(boundary.trim())) return all;
    if (!/^Content-Type:/im.test(headers)) {
      return `${start}Content-Type: text/plain; charset=utf-8\n${headers}`;
    }
    const declared = /charset/i.test(headers)
      ? headers.replace(/charset="?(?:us-)?ascii"?/i, 'charset=utf-8')
      : headers.replace(/^Content-Type:\s*text\/[\w-]+/im, '$&; charset=utf-8');
    return `${start}${declared}`;
  });
}

/**
 * Repairs pieces of mail that were pasted into a text. `postal-mime` finds no parts in such a
 * text, so this only joins the lines that quoted-printable has broken. Line numbers do not change.
 */
export function unfoldMail(pasted: string): string {
  const text = unfoldSenders(pasted);
  const isEncoded = /^Content-Transfer-Encoding: *quoted-printable/im.test(text);
  if (!isEncoded && !(text.includes('=\n') && /=(?:=\n)?3(?:=\n)?D/.test(text))) return text;
  return text
    .replaceAll(/^(?:.*=\n)+.*/gm, (lines) => {
      const pieces = lines.split('=\n');
      return pieces.join('') + '\n'.repeat(pieces.length - 1);
    })
    .replaceAll('=3D', '=');
}

function unfoldSenders(text: string): string {
  return text.replaceAll(/^From:.*(?:\n[ \t]+(?:=\?|<\S+@).*)*/gm, (header) => {
    const lines = header.split('\n');
    return decodeWords(lines.join('')).replaceAll('\n', ' ') + '\n'.repeat(lines.length - 1);
  });
}
