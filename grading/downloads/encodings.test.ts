/** Encodings of a download's files, and the formats that declare their own. */
import { describe, expect, test } from 'vitest';
import { readDownload } from './read-download.ts';
import { file, link, NAMELESS, read, toItems } from './testing/submissions.ts';

const NOT_UTF8 = expect.stringMatching(/not UTF-8 text.*Save it as UTF-8/);
const FOLDER = 'Zoë Roe_1_assignsubmission_file';

describe.each([
  ['Windows-1252', Buffer.from(`Zoë: ${NAMELESS}`, 'latin1')],
  ['UTF-16 without a mark', Buffer.from(`Zoe: ${NAMELESS}`, 'utf16le')],
  ['UTF-16 that is also valid UTF-8', Buffer.from(`Šarka: ${NAMELESS}`, 'utf16le')],
])('a file in %s', (_, bytes) => {
  test('gets a row that says how to save it', async () => {
    expect(await read({ 'a.json': file('Ada'), 'b.txt': bytes })).toEqual({
      called: ['Ada', '(b.txt)'],
      errors: [NOT_UTF8],
    });
  });

  test('flags a student who has other work', async () => {
    const files = { [`${FOLDER}/a.json`]: file(), [`${FOLDER}/b.txt`]: bytes };
    const { students } = await readDownload(toItems(files));
    expect(students).toMatchObject([{ called: 'Zoë Roe', flag: NOT_UTF8 }]);
  });
});

test('a compiled program beside the work is no error', async () => {
  const program = Buffer.concat([Buffer.from('\x7fELF\xff', 'latin1'), Buffer.alloc(20)]);
  const files = { [`${FOLDER}/a.json`]: file(), [`${FOLDER}/a.out`]: program };
  expect(await read(files)).toEqual({ called: ['Zoë Roe'], errors: [] });
});

describe('a saved e-mail', () => {
  const toMail = (from, encoding, body) =>
    `From: ${from}\r\nContent-Type: text/plain; charset=iso-8859-1\r\n` +
    `Content-Transfer-Encoding: ${encoding}\r\n\r\n${body}\r\n`;

  test.each([
    ['8bit', `Voilà ${NAMELESS}`],
    ['base64', btoa(`Voilà ${NAMELESS}`)],
    ['quoted-printable', `Voil=E0 ${NAMELESS.replace('=', '=\r\n=3D')}`],
  ])('is read in its declared charset, as %s', async (encoding, body) => {
    const mail = toMail('=?iso-8859-1?q?Zo=EB?= <z@example.org>', encoding, body);
    const files = { 'a.eml': Buffer.from(mail, 'latin1') };
    expect(await read(files)).toEqual({ called: ['Zoë'], errors: [] });
  });

  test('is refused if its text is not in its declared charset', async () => {
    const text = toMail('z@example.org', '8bit', `Zoë: ${NAMELESS}`).replace('iso-8859-1', 'utf-8');
    const mail = Buffer.from(text, 'latin1');
    expect(await read({ 'a.eml': mail })).toEqual({
      called: ['z@example.org'],
      errors: [NOT_UTF8],
    });
  });

  test.each([
    'From: \xcd\xf5 <a@example.org>\n\n',
    'From: a@example.org\n\n\xcd\xf5: ',
    'From: a@example.org\nContent-Type: text/plain; charset=us-ascii\n\n\xcd\xf5: ',
    'Content-Type: text/plain\nContent-Transfer-Encoding: quoted-printable\n\n=CD=F5: ',
    'Content-Type: multipart/mixed; boundary=b\n\n--b\n\n\xcd\xf5: ',
  ])('gets no guessed charset: %j', async (start) => {
    const { errors } = await read({ 'a.eml': Buffer.from(`${start}${NAMELESS}\n`, 'latin1') });
    expect(errors).toEqual([NOT_UTF8]);
  });

  const toMailbox = (mails) =>
    Buffer.from(mails.map((one) => `From - Mon Mar 01 10:00:00 2027\n${one}`).join('\n'), 'latin1');

  test('that is garbled spoils no other mail of its mailbox', async () => {
    const mails = [
      `From: Ada Roe <a@example.org>\n\n\xef\xbf\xbd ${link('', '1')}\n`,
      `From: Bob Kim <b@example.org>\nContent-Type: text/plain; charset=utf-8\n` +
        `\nVoil\xe0 ${link('', '2')}\n`,
      `From: Cy Teacher <c@example.org>\n\nThank you.\n`,
    ];
    const { students, notices } = await readDownload(toItems({ 'a.mbox': toMailbox(mails) }));
    expect(students).toMatchObject([
      { called: 'Ada Roe', flag: null, files: [expect.stringContaining('mail 1')] },
      { called: 'Bob Kim', flag: NOT_UTF8 },
    ]);
    expect(notices).toEqual([expect.stringContaining('No link was posted by Cy Teacher.')]);
  });

  test('may have its link in a text attachment with its own charset', async () => {
    const mail =
      'From: Ada Roe <a@example.org>\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nHi\n' +
      '--b\nContent-Type: text/plain; charset=iso-8859-1\nContent-Disposition: attachment\n\n' +
      `Voilà ${NAMELESS}\n--b--\n`;
    const files = { 'a.eml': Buffer.from(mail, 'latin1') };
    expect(await read(files)).toEqual({ called: ['Ada Roe'], errors: [] });
  });

  test('has one submission if its text and its HTML have the same link', async () => {
    const mail =
      'From: Ada Roe <a@example.org>\nContent-Type: multipart/alternative; boundary=b\n\n' +
      `--b\n\nIt is <${NAMELESS}>\n--b\nContent-Type: text/html\n\n` +
      `<p><a href="${NAMELESS}">here</a></p>\n--b--\n`;
    const { students } = await readDownload(toItems({ 'a.eml': mail }));
    expect(students).toMatchObject([{ called: 'Ada Roe', flag: null }]);
  });

  test('may be one of a mailbox, with HTML and an attachment', async () => {
    const parts = [
      `Content-Type: text/html\n\n<p><a href="${link('', '1')}">Mine</a></p>`,
      `Content-Type: application/json\nContent-Transfer-Encoding: base64\n\n${btoa(file())}`,
    ];
    const mails = [
      'From: Ada Roe <a@example.org>\nContent-Type: multipart/mixed; boundary=b\n\n' +
        `--b\n${parts.join('\n--b\n')}\n--b--\n`,
      toMail('Bob Kim <b@example.org>', '7bit', link('', '2')),
    ];
    const mailbox = mails.map((mail) => `From - Mon Mar 01 10:00:00 2027\n${mail}`).join('\n');
    expect(await read({ 'a.mbox': mailbox })).toEqual({
      called: ['Ada Roe', 'Bob Kim'],
      errors: [expect.stringMatching(/\(Ada Roe\): .*save its attachment/)],
    });
  });
});

test('a page may have a link in angle brackets, and cells without end tags', async () => {
  const page = `<table><tr><th>Name<th>Link<tr><td>Zo&euml;<td><${NAMELESS}></table>`;
  expect(await read({ 'a.html': page })).toEqual({ called: ['Zoë'], errors: [] });
});

test('a damaged list of Gradescope is reported', async () => {
  const { errors } = await read({
    'submission_metadata.yml': 'submission_1:\n  :submitters:\n  - :name: "Ada',
    'submission_1/a.json': file(),
  });
  expect(errors).toEqual([expect.stringMatching(/not valid YAML/)]);
});
