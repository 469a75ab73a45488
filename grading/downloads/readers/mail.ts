/** E-mail input. `postal-mime` decodes the parts of a mail, in the charsets that they declare. */
import { strFromU8, strToU8 } from 'fflate';
import PostalMime, { decodeWords, type Attachment } from 'postal-mime';
import { decodeFileText, ENCODING_ERROR } from '../../../sim-core/base/text/file-text.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { ENCODED_PART } from './text.ts';

/** True for a saved mail or mailbox that starts with a header. */
export function isMail(path: string, bytes: Uint8Array): boolean {
  const start = String.fromCharCode(...bytes.subarray(0, 100));
  return /\.(?:eml|mbox)$/i.test(path) && /^(?:From |[\w-]+:(?!\/))/.test(start);
}

/** Returns the sender, subject and content of each mail, as text. */
export async function readMails(bytes: Uint8Array): Promise<Result<string>> {
  const lines: string[] = [];
  // A mailbox is split as bytes, because each mail has its own charsets.
  for (const raw of strFromU8(bytes, true).split(/^From \S+ +\w{3} \w{3} .*\r?\n/m)) {
    const mail = await PostalMime.parse(strToU8(raw, true)).catch(() => null);
    if (mail === null) return err('This e-mail is damaged. Save it as text.');
    const from = mail.headers.find(({ key }) => key === 'from');
    if (from) lines.push(`From: ${from.value}`);
    if (mail.subject) lines.push(`Subject: ${mail.subject}`);
    lines.push('', mail.text ?? '', mail.html ?? '', ...mail.attachments.map(readAttachment));
  }
  const text = unfoldSenders(lines.join('\n').replaceAll(/\r\n?/g, '\n'));
  return text.includes('\ufffd') ? err(ENCODING_ERROR) : ok(text);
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

function readAttachment({ mimeType, content }: Attachment): string {
  if (typeof content === 'string') return content;
  const text = mimeType === 'text/plain' ? decodeFileText(new Uint8Array(content)) : null;
  return text?.ok ? text.value : ENCODED_PART;
}
