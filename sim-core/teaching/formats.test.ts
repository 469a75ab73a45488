/** Pack and answer files round-trip, and invalid ones are rejected with an error message. */
import { describe, expect, it } from 'vitest';
import type { GivenAnswer } from './answer.ts';
import { linkOfAnswers, writeAnswers } from './handed-in.ts';
import { LONGEST_PACKED, packText, unpackText } from './in-link.ts';
import { linkOfFile } from './link-of-file.ts';
import {
  LARGEST_PACK,
  linkOfStep,
  writePack,
  writePackForLink,
  type LessonStep,
  type Pack,
} from './pack.ts';
import { packedAnswersIn, readAnswers, readAnswersInLink } from './read-answers.ts';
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

const ANSWERS: readonly GivenAnswer[] = [
  {
    lesson: 'store/counter',
    variant: 'get-update',
    seed: 7,
    parameters: { think: 80 },
    choice: 2,
    sure: 'think so',
    often: 40,
  },
  { challenge: 'make/lost-booking', link: '#/store/counter?seed=7', hints: 1 },
  { question: 'databases/why-silent', choice: 1, text: 'Lost.' },
];

describe('a pack', () => {
  it('round-trips, also with a comment, quoted numbers and a byte order mark', () => {
    const whole = { ok: true, value: { pack: PACK, notices: [] } };
    expect(readPack(writePack(PACK, 'with solutions'))).toEqual(whole);
    const byHand = writePack(PACK, 'with solutions')
      .replace('"version": 1', '// mine\n"version": "1"')
      .replace('"seed": 7', '"seed": "7"');
    expect(readPack(`\ufeff${byHand}`)).toEqual(whole);
  });

  it('omits the solutions from the student file and from links', () => {
    const { solutions: _, ...apart } = PACK;
    expect(readPack(writePack(PACK, 'without'))).toMatchObject({ value: { pack: apart } });
    const packed = packText(writePackForLink(PACK));
    expect(packed.length).toBeLessThan(LONGEST_PACKED);
    const unpacked = unpackText(packed, LARGEST_PACK);
    // A link at the end of a sentence picks up punctuation.
    expect(unpackText(`${packed}.)`, LARGEST_PACK)).toEqual(unpacked);
    expect(unpacked.ok && readPack(unpacked.value)).toEqual({
      ok: true,
      value: { pack: apart, notices: [] },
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
    [' '.repeat(LARGEST_PACK + 1), /maximum for a pack is 200000/],
    [withStep({ lesson: 'counter' }), /^Step 1: A lesson should be an id like store\/counter/],
    [withStep({ lesson: 'store/aba', seed: -1 }), /^Step 1: The seed should be a whole number/],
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
    expect(linkOfStep(step)).toBe('#/store/counter?seed=7&think=80&ask');
    expect(linkOfStep({ lesson: 'store/counter' })).toBe('#/store/counter');
    expect(linkOfStep(PACK.steps[1] as LessonStep)).not.toContain('ask');
  });
});

it('a file converts to a link with its whole content', () => {
  const whole = writePack(PACK, 'with solutions');
  const link = linkOfFile(whole);
  const packed = link.ok ? link.value.replace('#/teach?packed=', '') : '';
  expect(unpackText(packed, LARGEST_PACK)).toEqual({ ok: true, value: whole });
  const answers = linkOfFile(writeAnswers({ answers: ANSWERS }));
  expect(answers.ok && packedAnswersIn(answers.value)).toMatch(/^1\./);
  expect(linkOfFile(writeAnswers({ name: 'lightcone-pack', answers: ANSWERS })).ok).toBe(true);
  expect(linkOfFile('{"format":"lightcone-pack"}').ok).toBe(false);
});

describe('a submission', () => {
  const handed = { name: 'Ada', saved: '2027-03-01T10:15:00Z', answers: ANSWERS };

  it('round-trips through a file and through a link', () => {
    const found = readAnswers(writeAnswers(handed));
    expect(found).toMatchObject({ ok: true, value: { handed, notices: [] } });
    const link = `See https://example.org/lightcone/${linkOfAnswers(handed)}.`;
    expect(readAnswersInLink(packedAnswersIn(link) ?? '')).toEqual(found);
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
    const wrong = writeAnswers(handed).replace('"choice": 2', '"choice": -2');
    expect(readAnswers(wrong)).toMatchObject({
      error: 'Answer 1: The choice should be a whole number from 0 to 11, not -2.',
    });
    const link = linkOfAnswers(handed);
    const cut = packedAnswersIn(link.slice(0, -20)) ?? '';
    expect(readAnswersInLink(cut)).toMatchObject({ error: expect.stringMatching(/cut off/) });
  });

  it('may contain answers from a later version', () => {
    const later = JSON.parse(writeAnswers(handed));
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
