/**
 * The choice that an answer means, after corrections of its course. An answer finds its choice by
 * the wording, then by the id, and then as a corrected typing error. Its index alone is a guess.
 * Where the evidence disagrees, the choice is unknown, and a person decides.
 */
import { PROTOCOL_ID } from '../spec/protocol-link.ts';
import { listPicked, type CustomAnswer, type LessonAnswer, type ProtocolAnswer } from './answer.ts';
import { getChoiceIds, listOffered, type Choices, type OfferedChoices } from './choices.ts';
import { countSharedTokens, hasSameWords, isNearer } from './compare-wordings.ts';
import { isRespelt, listPhrases } from './compare-wordings.ts';
import { deriveId } from './step-id.ts';

/**
 * Converts an answer for the marker of lessons. The teacher may have corrected the choices since.
 * Returns null if a picked choice cannot be found any more.
 */
export function toLessonAnswer(answer: ProtocolAnswer, question: Choices): LessonAnswer | null {
  const { protocol: _, texts = [], offered, ...run } = answer;
  // Code has no ids, so the page records none. The step's ids serve the answers of old releases.
  const asked = offered ? { choices: question.choices } : question;
  const found = listPicked(run).map((index, position) => {
    const text = texts[position];
    return text === undefined ? index : findChoice(asked, text, offered ?? index);
  });
  const possible = [...new Set(found)].filter((index) => index !== null);
  const [choice] = possible;
  if (choice === undefined || possible.length < new Set(listPicked(run)).size) return null;
  return { ...run, ...('choice' in run ? { choice } : { possible }), lesson: PROTOCOL_ID };
}

/** Returns the present index of the picked choice, or null if that is unknown. */
export function findPickedChoice(
  { choices = [], ids }: Partial<Choices>,
  { choice, text = '', offered }: CustomAnswer,
): number | null {
  return text === '' ? (choice ?? null) : findChoice({ choices, ids }, text, offered ?? choice);
}

/**
 * Returns the present index of the choice that a student picked, or null if that is unknown.
 * @param text the wording that the student saw
 * @param context the choices that the student saw, or only the picked index, as in 0.4.0
 * @internal
 */
export function findChoice(
  { choices, ids }: Choices,
  text: string,
  context: OfferedChoices | number | undefined,
): number | null {
  if (choices.includes(text)) return choices.indexOf(text);
  const offered = typeof context === 'object' ? context : undefined;
  const seen = offered?.map(parseOffered) ?? (ids ?? []).map((id) => ({ id, hash: id }));
  const findPlace = (wording: string) => seen.findIndex(({ hash }) => hash === deriveId(wording));
  const places = choices.map(findPlace);
  // A wording that the student saw and did not pick is not the student's choice.
  const candidates = [...choices.keys()].filter((index) => places[index] === -1);
  const respelt = candidates.filter((index) => isRespelt(text, choices[index] ?? ''));
  const place = findPlace(text);
  // The ids say nothing if someone has moved the wordings without them.
  const isAligned = places.every((one, index) => one === -1 || seen[one]?.id === ids?.[index]);
  const id = ids && isAligned ? seen[place]?.id : undefined;
  const named = ids
    ? ids.indexOf(id ?? '')
    : findSuccessor({ text, place, of: seen.length }, choices, places);
  const isNamed = (respelt.length > 0 ? respelt : candidates).includes(named);
  const found = isNamed ? named : id === undefined && respelt.length === 1 ? respelt[0] : undefined;
  const wording = choices[found ?? -1];
  if (found === undefined || wording === undefined) return null;
  // Without the other choices, a similar wording in another place may have been there all along.
  if (!isNamed && !offered && found !== context && !hasSameWords(text, wording)) return null;
  const rivals = candidates.filter((index) => index !== found).map((index) => choices[index] ?? '');
  if (rivals.some((rival) => isNearer(text, rival, wording))) return null;
  const gone = seen.filter((_, at) => at !== place && !places.includes(at)).map(({ hash }) => hash);
  return hasOtherOrigin(wording, text, gone) ? null : found;
}

/** Returns the ids for another version of a question, in which each choice keeps its id. */
export function carryIds(before: Choices, choices: readonly string[]): readonly string[] {
  const ids = getChoiceIds(before);
  const offered = listOffered(before);
  const found = before.choices.map((text) => findChoice({ choices }, text, offered));
  return choices.map((text, index) => ids[found.indexOf(index)] ?? deriveId(text));
}

/**
 * True if a new wording is nearer to another old one than to `text`. An answer has only the hashes
 * of the other wordings, so this finds only one that the new wording contains.
 */
function hasOtherOrigin(wording: string, text: string, hashes: readonly string[]): boolean {
  if (hashes.length === 0 || isRespelt(text, wording)) return false;
  return listPhrases(wording).some((phrase) => {
    return hashes.includes(deriveId(phrase)) && isNearer(wording, phrase, text);
  });
}

/**
 * Without ids, a new wording succeeds the old one whose place it takes between unchanged choices.
 * If adjacent choices have changed too, it must also have the most words in common with it.
 * @param places for each present choice, its place among the old ones, or -1
 */
function findSuccessor(
  old: { readonly text: string; readonly place: number; readonly of: number },
  choices: readonly string[],
  places: readonly number[],
): number {
  if (old.place < 0) return -1;
  const before = Math.max(-1, ...places.filter((place) => place < old.place));
  const after = Math.min(old.of, ...places.filter((place) => place > old.place));
  const start = before < 0 ? 0 : places.indexOf(before) + 1;
  const end = after === old.of ? places.length : places.indexOf(after);
  if (end - start !== after - before - 1) return -1;
  const offset = old.place - before - 1;
  const shared = choices.slice(start, end).map((text) => countSharedTokens(old.text, text));
  const isNearest = shared.every((count, at) => at === offset || count < (shared[offset] ?? 0));
  return isNearest ? start + offset : -1;
}

function parseOffered(offered: string): { readonly id: string; readonly hash: string } {
  const [id = '', hash = ''] = offered.split(':');
  return { id, hash };
}
