/** Pack and answer files round-trip, and invalid ones are rejected with an error message. */
import { describe, expect, it } from 'vitest';
import type { StudentAnswer } from './answer.ts';
import { writeAnswersLink, writeAnswers } from './submission.ts';
import { MAX_PACKED_LENGTH, packText, unpackText } from './packed-text.ts';
import { fileToLink } from './file-to-link.ts';
import {
  MAX_PACK_SIZE,
  writeStepLink,
  writePack,
  writePackForLink,
  type LessonStep,
  type Pack,
} from './pack.ts';
import { findPackedAnswers, readAnswers, readAnswersInLink } from './read-answers.ts';
import { readPack } from './read-pack.ts';

const PACK: Pack = {
  id: 'databases',
  title: 'Databases & <b>more</b>',
  text: 'Two lines,\nand non-ASCII: é 🚗',
  steps: [
    { heading: 'First week', minutes: 10 },
    {
      lesson: 'store/counter',
      variant: 'get-update',
      seed: 7,
      parameters: { think: 80 },
      interventions: [{ do: 'drop', from: 'A', to: 'server', type: 'get', n: 0, copy: 0 }],
      hide: ['text', 'verdicts'],
      text: 'What is lost here?',
    },
    { challenge: 'make/lost-booking' },
    { question: 'why-silent', ask: 'Why did A hear nothing?', choices: ['It crashed.', 'Lost.'] },
    { question: 'own-words', ask: 'And in your own words?' },
  ],
  solutions: {
    'why-silent': { choice: 1, text: 'The reply was lost.' },
    'own-words': { text: 'A missing reply does not mean failure.' },
  },
};

const ANSWERS: readonly StudentAnswer[] = [
  {
    lesson: 'store/counter',
    variant: 'get-update',
    seed: 7,
    parameters: { think: 80 },
    choice: 2,
    sure: 'think so',
    isSureChosen: false,
    often: 40,
  },
  { challenge: 'make/lost-booking', link: '#/store/counter?seed=7', hints: 1 },
  { question: 'databases/why-silent', choice: 1, text: 'Lost.' },
];

describe('a pack', () => {
  it('round-trips, also with a comment, quoted numbers and a byte order mark', () => {
    const whole = { ok: true, value: { pack: PACK, notices: [] } };
    expect(readPack(writePack(PACK, 'with solutions'))).toEqual(whole);
    const edited = writePack(PACK, 'with solutions')
      .replace('"version": 1', '// mine\n"version": "1"')
      .replace('"seed": 7', '"seed": "7"');
    expect(readPack(`\ufeff${edited}`)).toEqual(whole);
  });

  it('omits the solutions from the student file and from links', () => {
    const { solutions: _, ...withoutSolutions } = PACK;
    expect(readPack(writePack(PACK, 'without'))).toMatchObject({
      value: { pack: withoutSolutions },
    });
    const packed = packText(writePackForLink(PACK));
    expect(packed.length).toBeLessThan(MAX_PACKED_LENGTH);
    const unpacked = unpackText(packed, MAX_PACK_SIZE);
    // A link at the end of a sentence picks up punctuation.
    expect(unpackText(`${packed}.)`, MAX_PACK_SIZE)).toEqual(unpacked);
    expect(unpacked.ok && readPack(unpacked.value)).toEqual({
      ok: true,
      value: { pack: withoutSolutions, notices: [] },
    });
  });

  it('from a later version is read as far as possible, with notices', () => {
    const later = JSON.parse(writePack(PACK, 'without'));
    later.steps.push({ video: 'film' }, { lesson: 'store/aba', hide: ['legend'], colour: 'red' });
    const read = readPack(JSON.stringify(later));
    expect(read.ok && read.value.pack.steps).toHaveLength(PACK.steps.length + 1);
    expect(read.ok && read.value.notices).toEqual([
      'Step 6: this version of Lightcone does not support its kind, so it is skipped.',
      'This version of Lightcone cannot hide “legend”, only text and verdicts.',
      'Unknown field “colour” is ignored.',
    ]);
  });

  it.each([
    ['{"format":"lightcone-pack","version":2}', /newer version of Lightcone \(file version 2\)/],
    ['{"format":"lightcone-answers","version":1}', /contains a student’s answers/],
    ['[]', /does not contain a JSON object/],
    ['{"format":', /Line 1, column 11/],
    [' '.repeat(MAX_PACK_SIZE + 1), /maximum for a pack is 2000000/],
    [withStep({ lesson: 'counter' }), /^Step 1: A lesson should be an id like store\/counter/],
    [withStep({ lesson: 'store/aba', seed: -1 }), /^Step 1: The seed must not be negative/],
    [withStep({ lesson: 'store/aba', variants: 'a' }), /[Dd]id you mean “?variant/],
    [withStep({ question: 'a', ask: '?', choices: ['one'] }), /at least two choices/],
    [withStep({ question: 'A b', ask: '?' }), /lower-case words with hyphens/],
    [withStep({ question: 'a', ask: '?', choices: ['one', 'one'] }), /two of the choices are/],
    [withStep('store/aba'), /^Step 1: it should be an object/],
  ])('that is invalid is rejected: %.60s', (text, sentence) => {
    const read = readPack(text);
    expect(read.ok).toBe(false);
    expect(read.ok ? '' : read.error).toMatch(sentence);
  });

  it('links to the run that the teacher saw', () => {
    const step = { lesson: 'store/counter', seed: 7, parameters: { think: 80 } };
    expect(writeStepLink(step)).toBe('#/store/counter?seed=7&think=80&ask');
    expect(writeStepLink({ lesson: 'store/counter' })).toBe('#/store/counter');
    expect(writeStepLink(PACK.steps[1] as LessonStep)).not.toContain('ask');
  });

  it('keeps the end of a run', () => {
    const step = { lesson: 'store/counter', ends: 5000, open: true } as const;
    const read = readPack(writePack({ ...PACK, steps: [step], solutions: {} }, 'without'));
    expect(JSON.stringify(read)).toContain('"ends":5000,"open":true');
    expect(writeStepLink(step)).toBe('#/store/counter?run.until=5000&run.open');
  });
});

it('a file converts to a link with its whole content', () => {
  const whole = writePack(PACK, 'with solutions');
  const link = fileToLink(whole);
  const packed = link.ok ? link.value.replace('#/teach?packed=', '') : '';
  expect(unpackText(packed, MAX_PACK_SIZE)).toEqual({ ok: true, value: whole });
  const answers = fileToLink(writeAnswers({ answers: ANSWERS }));
  expect(answers.ok && findPackedAnswers(answers.value)).toMatch(/^1\./);
  expect(fileToLink(writeAnswers({ name: 'lightcone-pack', answers: ANSWERS })).ok).toBe(true);
  expect(fileToLink('{"format":"lightcone-pack"}').ok).toBe(false);
});

describe('a submission', () => {
  const submission = { name: 'Ada', saved: '2027-03-01T10:15:00Z', answers: ANSWERS };

  it('round-trips through a file and through a link', () => {
    const found = readAnswers(writeAnswers(submission));
    expect(found).toMatchObject({ ok: true, value: { handed: submission, notices: [] } });
    const link = `See https://example.org/lightcone/${writeAnswersLink(submission)}.`;
    expect(readAnswersInLink(findPackedAnswers(link) ?? '')).toEqual(found);
  });

  it('is written without points, and points in a file are ignored', () => {
    const attempt = { challenge: 'predict/one-more-server', guesses: { four: 'no', six: 'no' } };
    const solved = { answers: [{ ...attempt, points: 6 }] };
    const text = writeAnswers(solved);
    expect(text).not.toContain('points');
    const older = text.replace('"challenge"', '"points": 6, "challenge"');
    for (const file of [text, older]) {
      expect(readAnswers(file)).toMatchObject({ ok: true, value: { notices: [] } });
      const read = readAnswers(file);
      expect(read.ok && read.value.handed.answers).toEqual([attempt]);
    }
  });

  it('is rejected if it has an invalid value or is truncated', () => {
    const wrong = writeAnswers(submission).replace('"choice": 2', '"choice": -2');
    expect(readAnswers(wrong)).toMatchObject({
      error: 'Answer 1: The choice must not be negative, but is -2.',
    });
    const link = writeAnswersLink(submission);
    const cut = findPackedAnswers(link.slice(0, -20)) ?? '';
    expect(readAnswersInLink(cut)).toMatchObject({ error: expect.stringMatching(/cut off/) });
  });

  it('may contain answers from a later version', () => {
    const later = JSON.parse(writeAnswers(submission));
    later.answers[1].mood = 'good';
    later.answers.push({ drawing: 'a cone' });
    const read = readAnswers(JSON.stringify(later));
    expect(read.ok && read.value.handed.answers).toHaveLength(3);
    expect(read.ok && read.value.notices).toEqual([
      'Answer 4: this version of Lightcone does not support its kind, so it is skipped.',
      'Unknown field “mood” is ignored.',
    ]);
  });
});

function withStep(step: unknown): string {
  const pack = { format: 'lightcone-pack', version: 1, id: 'a', title: 'A', steps: [step] };
  return JSON.stringify(pack);
}
