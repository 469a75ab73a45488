/**
 * The answer key of a sketch: tables of cells, each with its answer and the reason. The page shows
 * the same tables as answers or as questions, and `grade` marks them.
 */
import { capitalise } from '../../base/text/format.ts';
import type { DiagramFocus } from './diagram.ts';
import type { HistoryFocus } from './history.ts';
import type { LogsFocus } from './logs.ts';

export interface AnswerKey {
  /** Assumptions that a student needs, such as the initial values. They reveal no answer. */
  readonly givens: readonly string[];
  readonly questions: readonly Question[];
  /** Remarks that are shown only with the answers. */
  readonly notes: readonly string[];
}

export interface Question {
  readonly ask: string;
  /** A heading for each cell of a row, or none if the rows have one cell and `ask` says it all. */
  readonly columns: readonly string[];
  readonly rows: readonly QuestionRow[];
  /** True to list each row's first reason with the answers. Others appear when a cell is chosen. */
  readonly listsReasons: boolean;
}

export interface QuestionRow {
  /** It is '' in a question with one row. */
  readonly label: string;
  readonly cells: readonly Cell[];
}

export interface Cell {
  /** Links and submissions store it, so it depends only on the sketch's text: `vector e`. */
  readonly id: string;
  /** Names the cell outside its table: "Vector stamp of e". */
  readonly name: string;
  readonly answer: Answer;
  /** Why the answer is right, in one or two sentences. */
  readonly reason: string;
  /** What the figure shows to explain the answer. */
  readonly focus: Focus | null;
}

export type Answer =
  | { readonly is: 'integer'; readonly value: number }
  | { readonly is: 'vector'; readonly value: readonly number[] }
  | { readonly is: 'yes-no'; readonly value: boolean }
  /** `value` is a subset of `options`, in their order. */
  | { readonly is: 'set'; readonly value: readonly string[]; readonly options: readonly string[] }
  /** The checker ran out of steps, or does not apply. Such a cell is not asked. */
  | { readonly is: 'unknown' };

export type Focus = DiagramFocus | HistoryFocus | LogsFocus;

export function listCells({ questions }: AnswerKey): Cell[] {
  return questions.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells));
}

export function formatAnswer(answer: Answer): string {
  if (answer.is === 'unknown') return 'unknown';
  if (answer.is === 'integer') return String(answer.value);
  if (answer.is === 'vector') return formatVector(answer.value);
  if (answer.is === 'yes-no') return answer.value ? 'yes' : 'no';
  return formatSet(answer.value);
}

/** "Vector stamp of e: [1,2]." */
export function stateAnswer({ name, answer }: Cell): string {
  const text = formatAnswer(answer);
  return name.endsWith('?') ? `${name} ${capitalise(text)}.` : `${name}: ${text}.`;
}

export function formatVector(entries: readonly number[]): string {
  return `[${entries.join(',')}]`;
}

export function formatSet(members: readonly string[]): string {
  return members.length === 0 ? 'none' : members.join(', ');
}
