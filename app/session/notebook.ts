/** The user's answers and name, in browser storage. The first prediction of a question counts. */
import { getFields, isObject, type Fields } from '../../sim-core/base/fields.ts';
import { canonical, type Json } from '../../sim-core/base/json.ts';
import type {
  ChallengeAnswer,
  StudentAnswer,
  LessonAnswer,
  ProtocolAnswer,
} from '../../sim-core/teaching/answer.ts';
import { StoredValue } from '../ui/page/storage.ts';
import { mergeLists } from '../ui/page/merge-lists.ts';
import { mergeText } from '../ui/page/merge-text.ts';

export interface Notebook {
  /** One answer per question, newest last. */
  readonly answers: readonly StudentAnswer[];
  /** Stored answers that this version cannot read. They are written back unchanged. */
  readonly unreadable: readonly unknown[];
  /** The stored object's other fields, which a newer version may have added. */
  readonly otherFields: Fields;
}

/** The fields that identify the run behind a lesson's question. */
export type LessonRun = Pick<LessonAnswer, 'variant' | 'seed' | 'parameters'> &
  (Pick<LessonAnswer, 'lesson'> | Pick<ProtocolAnswer, 'protocol'>);

export const notebook = new StoredValue<Notebook>({
  key: 'lightcone.answers',
  empty: () => ({ answers: [], unreadable: [], otherFields: {} }),
  parse: parseNotebook,
  serialise: ({ answers, unreadable, otherFields }) => {
    return JSON.stringify({ ...otherFields, answers: [...unreadable, ...answers] });
  },
  merge: (base, mine, theirs) => {
    return { ...theirs, answers: mergeAnswers(base.answers, mine.answers, theirs.answers) };
  },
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

/** Replaces the answer to the same question. For answers that may be revised. */
export function note(answer: StudentAnswer): void {
  updateAnswers((answers) => withAnswer(answers, answer));
}

/** Stores an answer only if its question has none. Returns the earlier answer, or null. */
export function notePrediction<Answer extends StudentAnswer>(answer: Answer): Answer | null {
  let earlier: Answer | null = null;
  updateAnswers((answers) => {
    earlier = findAnswer(answers, answer);
    return earlier ? answers : [...answers, answer];
  });
  return earlier;
}

/** Adds the guessed rate to a lesson's prediction, unless it already has one. */
export function noteRateGuess(answer: LessonAnswer | ProtocolAnswer, often: number): void {
  updateAnswers((answers) => {
    const first = findAnswer(answers, answer) ?? answer;
    return first.often === undefined ? withAnswer(answers, { ...first, often }) : answers;
  });
}

/**
 * Stores a graded attempt. A prediction counts once; other challenges store the best attempt.
 * @returns whether the attempt counts
 */
export function noteAttempt(attempt: ChallengeAnswer): boolean {
  if (isPrediction(attempt)) return notePrediction(attempt) === null;
  updateAnswers((answers) => {
    const earlier = findAnswer(answers, attempt);
    const isBetter = earlier?.points === undefined || (attempt.points ?? 0) > earlier.points;
    return isBetter ? withAnswer(answers, attempt) : answers;
  });
  return true;
}

/**
 * Stores the edit of a free-text answer from `before` to `after`. A blank text deletes the answer.
 */
export function noteText(question: string, before: string, after: string): void {
  updateAnswers((answers) => {
    const stored = findAnswer(answers, { question, text: before });
    const text = stored ? mergeText(before, after, stored.text) : after;
    if (text.trim() === '') return answers.filter((answer) => answer !== stored);
    return withAnswer(answers, { question, text });
  });
}

export function updateAnswers(
  change: (answers: readonly StudentAnswer[]) => readonly StudentAnswer[],
): void {
  notebook.update((stored) => {
    const answers = change(stored.answers);
    return answers === stored.answers ? stored : { ...stored, answers };
  });
}

/** Finds the answer to the same question as `like`. */
export function findAnswer<Answer extends StudentAnswer>(
  answers: readonly StudentAnswer[],
  like: Answer,
): Answer | null {
  const key = questionKey(like);
  // Answers with the same key are of the same kind.
  return (answers.find((answer) => questionKey(answer) === key) as Answer | undefined) ?? null;
}

export function hasPredicted({ answers }: Notebook, run: LessonRun): boolean {
  const key = questionKey(run);
  return answers.some((answer) => questionKey(answer) === key);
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
  return { ...theirs, text: mergeText(before ?? '', mine.text ?? '', theirs.text ?? '') };
}

function withAnswer(
  answers: readonly StudentAnswer[],
  answer: StudentAnswer,
): readonly StudentAnswer[] {
  const key = questionKey(answer);
  return [...answers.filter((other) => questionKey(other) !== key), answer];
}

/** Identifies the run, challenge or question that was answered. */
function questionKey(answer: StudentAnswer | LessonRun): string {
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
  const { answers, ...otherFields } = getFields(JSON.parse(text) as Json);
  if (!Array.isArray(answers)) return undefined;
  const items: readonly unknown[] = answers;
  const unreadable = items.filter((item) => !isAnswer(item));
  return { answers: items.filter(isAnswer), unreadable, otherFields };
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
    const { replies } = fields;
    const isReply = (reply: unknown) => [reply].flat().every((one) => typeof one === 'string');
    const hasReplies = isObject(replies) && Object.values(replies).every(isReply);
    return (
      has('sketch', 'string') && has('number', 'number') && has('text', 'string') && hasReplies
    );
  }
  return has('question', 'string') && (has('text', 'string') || has('text', 'undefined'));
}
