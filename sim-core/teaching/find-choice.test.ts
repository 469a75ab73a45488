import { describe, expect, it } from 'vitest';
import { findMisspeltField } from '../base/text/fields.ts';
import type { ProtocolAnswer } from './answer.ts';
import { getChoiceIds, listOffered, type Choices } from './choices.ts';
import { carryIds, findChoice, toLessonAnswer } from './find-choice.ts';
import { markCustom } from './mark.ts';
import { readAnswers } from './read-answers.ts';
import { readPack } from './read-pack.ts';
import { writePack } from './pack.ts';
import { writeAnswers } from './submission.ts';

const split = (choices: string): Choices => ({ choices: choices.split('|') });

/** Returns the wording that each choice of `before` has in `after`, or ? if that is unknown. */
function follow(before: Choices, after: Choices, answers: 'old' | 'new'): string {
  const offered = answers === 'new' ? listOffered(before) : undefined;
  const found = before.choices.map((text, index) => findChoice(after, text, offered ?? index));
  return found.map((index) => after.choices[index ?? -1] ?? '?').join('|');
}

describe('a pack without ids that is corrected by hand', () => {
  it.each([
    ['put|updat|neither', 'put|update|neither', 'put|update|neither'],
    ['server|client', 'None|Client.|Server', 'Server|Client.'],
    ['lost|last|first', 'last|first', '?|last|first'],
    ['first|lost|last', 'last|first', 'first|?|last'],
    ['write|read|writer', 'read|writer', '?|read|writer'],
    ['the putt|no|the update', 'update (old)|no|put (new)', '?|no|?'],
    ['time out|linearisible', 'timeout|linearizable', 'timeout|linearizable'],
    ['A|B|C', 'C|D|A', 'A|?|C'],
    ['x = 1|x = 2|x = 3', 'x = 2|x = 3', '?|x = 2|x = 3'],
    ['x < 1|x > 1|-1|1', 'x > 1|1', '?|x > 1|?|1'],
    ['A wins|B wins|nodeA|nodeB', 'B wins|nodeB', '?|B wins|?|nodeB'],
    ['sync|async|safe|not safe|min|max', 'async|not safe|max', '?|async|?|not safe|?|max'],
  ])('%s to %s gives %s', (before, after, found) => {
    expect(follow(split(before), split(after), 'old')).toBe(found);
    expect(follow(split(before), split(after), 'new')).toBe(found);
  });

  it.each([
    ['A|B|neither', 'A|B|no one', 'A|B|no one', 'A|B|?'],
    ['teh server|a clinet', 'None|A client.|The server', 'The server|A client.', '?|A client.'],
    ['10|20', '10 euros|20 euros', '10 euros|20 euros', '?|?'],
    ['10|20', '20 euros|10 euros', '?|?', '?|?'],
    ['A|B|C', 'A|X|Y|C', 'A|?|C', 'A|?|C'],
  ])('%s to %s gives %s, and %s for an answer from 0.4.0', (before, after, found, old) => {
    expect(follow(split(before), split(after), 'new')).toBe(found);
    expect(follow(split(before), split(after), 'old')).toBe(old);
  });

  it('does not take a similar choice that the student saw for a correction', () => {
    expect(follow(split('write|writer|no'), split('writer|no'), 'new')).toBe('?|writer|no');
  });
});

describe.each(['old', 'new'] as const)('a pack with ids, and %s answers', (answers) => {
  const before = split('lost|last|first');
  const [a, b, c] = getChoiceIds(before);
  const to = (choices: string, ids: string[]) =>
    follow(before, { ...split(choices), ids }, answers);

  it('follows any rewording, also beside an insertion and a move', () => {
    expect(to('X|new|Y|first', [b, 'n', a, c])).toBe('Y|X|first');
  });

  it('gives a removed choice no successor', () => {
    expect(to('last|first', [b, c])).toBe('?|last|first');
    expect(to('lost|last|new', [a, b, 'n'])).toBe('lost|last|?');
  });

  it('distrusts ids that did not move with their wordings', () => {
    expect(to('last|X|Y', [a, b, c])).toBe('?|last|?');
    expect(to('X|lost|Y', [a, b, c])).toBe('lost|?|?');
  });
});

describe.each(['old', 'new'] as const)('choices that are retyped, and %s answers', (answers) => {
  const retype = (before: string, after: string) =>
    follow(split(before), { ...split(after), ids: getChoiceIds(split(before)) }, answers);

  it.each([
    ['the putt|the update', 'put (creates)|update (overwrites)'],
    ['the putt|the update', 'the put|the update (overwrites)'],
    ['teh server|a clinet', 'The server|A client.'],
    ['A before B|B before A', 'A happens before B|B happens before A'],
    ['safe|not safe', 'It is safe|It is not safe'],
    ['1|10', '1 euro|10 euros'],
    ['it retries|it blocks', 'retrying|blocking'],
    ['the put|the update', 'the put, which creates|a change of the value'],
  ])('%s keep their answers as %s, and flag them in the other order', (before, after) => {
    expect(retype(before, after)).toBe(after);
    expect(retype(before, after.split('|').toReversed().join('|'))).toBe('?|?');
  });
});

it('marks a corrected choice, and leaves an unknown one to a person', () => {
  const question = { question: 'q', ask: 'Which?', choices: ['neither', 'update'] };
  const mark = (text: string, choice = 1) =>
    markCustom(question, { choice: 1 }, { question: 'a/q', choice, text });
  expect(mark('updaet')).toMatchObject({ mark: 'right', said: 'update' });
  expect(mark('niether', 0)).toMatchObject({ mark: 'wrong', said: 'neither' });
  expect(mark('niether')).toMatchObject({ mark: 'unread' });
  expect(mark('put')).toMatchObject({ mark: 'unread', reason: expect.stringContaining('“put”') });
});

describe('an answer to a course’s own lesson', () => {
  const before = split('0|10|20');
  const run = { variant: 'main', seed: 3, parameters: {}, sure: 'sure' } as const;
  const old: ProtocolAnswer = { protocol: 'a/b', ...run, possible: [1, 2], texts: ['10', '20'] };
  const answer = { ...old, offered: listOffered(before) };
  const pick = (given: ProtocolAnswer, question: Choices) =>
    toLessonAnswer(given, question)?.possible;

  it('follows its choices, and is not marked if one is gone', () => {
    expect(pick(old, split('20|10|0'))).toEqual([1, 0]);
    expect(pick(answer, split('0|ten|20'))).toEqual([1, 2]);
    expect(pick(old, split('0|20|30'))).toBeUndefined();
    expect(pick(answer, split('0|20|30'))).toBeUndefined();
  });

  it('follows the ids that the editor carries through two corrections', () => {
    const correct = (question: Choices, { choices }: Choices) => {
      return { choices, ids: carryIds(question, choices) };
    };
    expect(pick(old, correct(correct(before, split('0|ten|20')), split('20|0|Ten.')))).toEqual([
      2, 0,
    ]);
  });

  it('round-trips, in fields that released readers take for no misspelling', () => {
    const answers = [answer, { question: 'a/q', choice: 0, text: '0', offered: answer.offered }];
    expect(readAnswers(writeAnswers({ answers })).value).toMatchObject({ handed: { answers } });
    const known = ['choices', 'choice', 'often', 'seed', 'hide', 'open', 'interventions'];
    expect(findMisspeltField({ ids: 0, id: 0, offered: 0 }, known, known, () => {})).toBeNull();
  });
});

it('ignores ids that do not fit the choices, and says so', () => {
  const step = { question: 'q', ask: 'Which?', choices: ['A', 'B', 'C'] };
  const steps = [{ ...step, ids: ['a', 'b'] }];
  const { pack, notices } = readPack(writePack({ id: 'a', title: 'A', steps }, 'without')).value;
  expect([pack.steps, notices]).toEqual([[step], [expect.stringContaining('“ids” of “q”')]]);
});
