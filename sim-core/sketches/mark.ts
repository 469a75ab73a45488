/** Marking of a student's replies to a sketch. Each cell is worth one point. */
import { formatAnswer, listCells } from './notation/answer-key.ts';
import type { Answer, AnswerKey, Cell } from './notation/answer-key.ts';

/** The text that the student typed or chose, or the members of a set that the student ticked. */
export type Reply = string | readonly string[];

/** By cell id. A cell without a reply is absent. */
export type Replies = { readonly [cell: string]: Reply };

export interface MarkedCell {
  readonly cell: Cell;
  readonly reply: Reply | null;
  readonly isRight: boolean;
}

export interface MarkedSketch {
  readonly cells: readonly MarkedCell[];
  /** The number of cells that are right. */
  readonly right: number;
}

export function markReplies(key: AnswerKey, replies: Replies): MarkedSketch {
  const asked = listCells(key).filter(({ answer }) => answer.is !== 'unknown');
  const byCell = new Map(Object.entries(replies).map(([id, reply]) => [compose(id), reply]));
  const cells = asked.map((cell) => {
    const reply = byCell.get(compose(cell.id)) ?? null;
    return { cell, reply, isRight: reply !== null && isRightReply(cell.answer, reply) };
  });
  return { cells, right: cells.filter(({ isRight }) => isRight).length };
}

/** Marks by the key that gives the larger share, and by the present one if they tie. */
export function markByEither(
  key: AnswerKey,
  formerKey: AnswerKey | null,
  replies: Replies,
): MarkedSketch {
  const now = markReplies(key, replies);
  const then = formerKey ? markReplies(formerKey, replies) : now;
  return then.right * now.cells.length > now.right * then.cells.length ? then : now;
}

/** A stored reply may spell an accent as a separate mark. */
function compose(text: string): string {
  return text.normalize('NFC');
}

function isRightReply(answer: Answer, reply: Reply): boolean {
  if (answer.is === 'set') {
    if (typeof reply === 'string') return false;
    return (
      new Set(reply).size === answer.value.length &&
      answer.value.every((one) => reply.map(compose).includes(compose(one)))
    );
  }
  if (typeof reply !== 'string') return false;
  if (answer.is === 'integer') return areEqual(readIntegers(reply), [answer.value]);
  if (answer.is !== 'vector') return reply === formatAnswer(answer);
  const entries = readIntegers(reply);
  const narrow = reply.normalize('NFKC').trim();
  // On paper, people write a vector of single digits as 210.
  const digits = /^\d+$/.test(narrow) ? [...narrow].map(Number) : entries;
  return areEqual(entries, answer.value) || areEqual(digits, answer.value);
}

/** Accepts any brackets and separators. Anything else becomes NaN, which equals no answer. */
function readIntegers(text: string): number[] {
  const words = text.normalize('NFKC').split(/[\s,;.()[\]{}<>⟨⟩〈〉、。「」【】《》]+/);
  return words.filter((word) => word !== '').map((word) => (/^\d+$/.test(word) ? +word : NaN));
}

function areEqual(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((entry, index) => entry === b[index]);
}
