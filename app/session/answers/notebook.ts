/** The user's answers and name, in browser storage. */
import { getFields, isObject, type Fields } from '../../../sim-core/base/text/fields.ts';
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import type {
  AnswerOrigin,
  ChallengeAnswer,
  StudentAnswer,
} from '../../../sim-core/teaching/answer.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { mergeLists } from '../../ui/page/merge-lists.ts';
import { mergeText } from '../../ui/page/merge-text.ts';

export interface Notebook {
  /** One answer per question, newest last. */
  readonly answers: readonly StudentAnswer[];
  /** Oldest first. */
  readonly deletions: readonly Deletion[];
  /** Stored answers that this version cannot read. They are written back unchanged. */
  readonly unreadable: readonly unknown[];
  /** The stored object's other fields, which a newer version may have added. */
  readonly otherFields: Fields;
}

/** Answers that the user has deleted. They stay for Undo, and to flag a repeated answer. */
export interface Deletion {
  readonly id: string;
  /** Null for answers that were given outside any course. */
  readonly course: string | null;
  readonly answers: readonly StudentAnswer[];
  /** An answer of a release up to 0.4.0 counts in several courses. The others got these copies. */
  readonly copies: readonly StudentAnswer[];
  /** The user's name, if it was deleted too. */
  readonly name: string;
}

export const notebook = new StoredValue<Notebook>({
  key: 'lightcone.answers',
  empty: () => ({ answers: [], deletions: [], unreadable: [], otherFields: {} }),
  parse: parseNotebook,
  serialise: ({ answers, deletions, unreadable, otherFields }) => {
    const deleted = deletions.length > 0 && { deletions };
    return JSON.stringify({ ...otherFields, answers: [...unreadable, ...answers], ...deleted });
  },
  merge: (base, mine, theirs) => ({
    ...theirs,
    answers: mergeAnswers(base.answers, mine.answers, theirs.answers),
    deletions: mergeLists(base.deletions, mine.deletions, theirs.deletions, {
      keyOf: ({ id }) => id,
      resolve: (_, my) => my,
    }),
  }),
});

export const studentName = new StoredValue<string>({
  key: 'lightcone.name',
  empty: () => '',
  parse: (text) => text,
  serialise: (name) => name,
  merge: mergeText,
});

/** Stores the edit of the name from `before` to `after`. */
export function noteName(before: string, after: string): void {
  studentName.update((stored) => mergeText(before, after, stored));
}

export function updateAnswers(
  change: (answers: readonly StudentAnswer[]) => readonly StudentAnswer[],
): void {
  notebook.update((stored) => {
    const answers = change(stored.answers);
    return answers === stored.answers ? stored : { ...stored, answers };
  });
}

/** True if the user has answered a lesson's question, so that its outcome may be shown. */
export function hasPlayed({ answers }: Notebook, lesson: string): boolean {
  return answers.some((answer) => 'lesson' in answer && answer.lesson === lesson);
}

export function isPrediction({ challenge }: ChallengeAnswer): boolean {
  return challenge.startsWith('predict/');
}

export function mergeAnswers(
  base: readonly StudentAnswer[],
  mine: readonly StudentAnswer[],
  theirs: readonly StudentAnswer[],
): readonly StudentAnswer[] {
  return mergeLists<StudentAnswer>(base, mine, theirs, {
    keyOf: questionKey,
    resolve: resolveConflict,
  });
}

/**
 * Resolves two answers to one question. The stored prediction stays, the better attempt wins, and
 * free texts are combined.
 */
function resolveConflict(
  base: StudentAnswer | undefined,
  mine: StudentAnswer,
  theirs: StudentAnswer,
): StudentAnswer {
  if ('challenge' in mine && 'challenge' in theirs) {
    return !isPrediction(mine) && (mine.points ?? 0) > (theirs.points ?? 0) ? mine : theirs;
  }
  if (!('question' in mine && 'question' in theirs) || theirs.choice !== undefined) return theirs;
  const before = base && 'question' in base ? base.text : undefined;
  const text = mergeText(before ?? '', mine.text ?? '', theirs.text ?? '');
  // A flag stays for as long as the answer has the words that earned it.
  const flag = text === theirs.text ? theirs.flag : (theirs.flag ?? mine.flag);
  return { ...theirs, text, ...(flag && { flag }) };
}

/** A built-in lesson or challenge has one answer in each course, and one for practice. */
export function questionKey(answer: StudentAnswer): string {
  const { course, isPractice }: AnswerOrigin =
    'lesson' in answer || 'challenge' in answer ? answer : {};
  return `${isPractice ? '-' : (course ?? '')} ${subjectKey(answer)}`;
}

/** Identifies the run, challenge or question that was answered. */
function subjectKey(answer: StudentAnswer): string {
  if ('lesson' in answer) {
    const { lesson, variant, seed, parameters } = answer;
    return canonical({ lesson, variant, seed, parameters });
  }
  if ('protocol' in answer) {
    const { protocol, variant, seed, parameters } = answer;
    return canonical({ protocol, variant, seed, parameters });
  }
  if ('assignment' in answer) return `code ${answer.assignment}`;
  if ('sketch' in answer) return `sketch ${answer.sketch} ${answer.number}`;
  return 'challenge' in answer ? answer.challenge : `own ${answer.question}`;
}

function parseNotebook(text: string): Notebook | undefined {
  const { answers, deletions = [], ...otherFields } = getFields(JSON.parse(text) as Json);
  if (!Array.isArray(answers) || !areDeletions(deletions)) return undefined;
  const items: readonly unknown[] = answers;
  const unreadable = items.filter((item) => !isAnswer(item));
  return { answers: items.filter(isAnswer), deletions, unreadable, otherFields };
}

function areDeletions(value: unknown): value is readonly Deletion[] {
  const isList = (list: unknown) => Array.isArray(list) && list.every(isAnswer);
  const isDeletion = (one: Json) => {
    const { answers, copies, name } = getFields(one);
    return isList(answers) && isList(copies) && typeof name === 'string';
  };
  return Array.isArray(value) && value.every(isDeletion);
}

function isAnswer(item: unknown): item is StudentAnswer {
  const fields = getFields(item as Json);
  const has = (name: string, type: string) => typeof fields[name] === type;
  if ('lesson' in fields || 'protocol' in fields) {
    const kind = 'lesson' in fields ? 'lesson' : 'protocol';
    const hasTexts = [kind, 'variant', 'sure'].every((name) => has(name, 'string'));
    const { possible } = fields;
    const hasChoices =
      'choice' in fields
        ? has('choice', 'number')
        : Array.isArray(possible) && possible.every((one) => typeof one === 'number');
    return hasTexts && has('seed', 'number') && hasChoices && isObject(fields['parameters']);
  }
  if ('challenge' in fields) return has('challenge', 'string');
  if ('sketch' in fields) {
    const isNamed = has('sketch', 'string') && has('number', 'number');
    return isNamed && has('text', 'string') && areReplies(fields['replies']);
  }
  return has('question', 'string') && (has('text', 'string') || has('text', 'undefined'));
}

export function areReplies(replies: Json | undefined): boolean {
  const isReply = (reply: unknown) => [reply].flat().every((one) => typeof one === 'string');
  return isObject(replies) && Object.values(replies).every(isReply);
}
