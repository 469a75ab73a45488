/**
 * Ids of a question's choices. A choice without an id has the hash of its wording. An answer from
 * before choices had ids therefore finds its choice after the editor has stored that id.
 */
import { deriveId } from './step-id.ts';

export interface Choices {
  readonly choices: readonly string[];
  /** One for each choice. */
  readonly ids?: readonly string[] | undefined;
}

/** The choices that a student saw, each as `<id>:<hash of its wording>`. */
export type OfferedChoices = readonly string[];

export function getChoiceIds({ choices, ids }: Choices): readonly string[] {
  return ids?.length === choices.length ? ids : choices.map(deriveId);
}

export function listOffered(question: Choices): OfferedChoices {
  const ids = getChoiceIds(question);
  return question.choices.map((text, index) => `${ids[index]}:${deriveId(text)}`);
}
