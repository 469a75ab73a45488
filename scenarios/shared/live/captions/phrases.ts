/** Phrases that the captions of several systems share. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { shorten } from '../../../../sim-core/conventions/packed.ts';
import { formatRoundedTime, ms, type Micros } from '../../../../sim-core/base/time.ts';
import { readCommand } from '../../../../sim-core/run/live/captions/calls.ts';
import type { Draft } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { formatCommand } from '../../../../sim-core/trace/faults/phrases.ts';

const MAX_WORD_LENGTH = 24;

/** Quotes a user's key or value, which can be long. */
export function quote(word: Json | undefined): string {
  return `“${shorten(String(word), MAX_WORD_LENGTH)}”`;
}

/** Rounds to whole milliseconds, unless the gap is shorter than one. */
export function formatGap(gap: Micros): string {
  if (gap < ms(1)) return formatRoundedTime(Number(gap.toPrecision(1)));
  return formatRoundedTime(ms(Math.round(gap / ms(1))));
}

/** Capitalises an article or a pronoun, but not a name such as rank0. */
export function toSentence(clause: string): string {
  return clause && `${clause.replace(/^(?!rank\d)[a-z]/, (letter) => letter.toUpperCase())}.`;
}

/** Makes a sentence of each clause that is not empty. */
export function toSentences(...clauses: readonly string[]): string {
  return clauses.filter(Boolean).map(toSentence).join(' ');
}

/** "B is", "B and C are" */
export function withVerb(names: readonly string[], singular: string, plural: string): string {
  return `${formatList(names)} ${names.length === 1 ? singular : plural}`;
}

/** Gives a command's caption a reason, unless it has one because the command is queued. */
export function explainCommand(generic: Draft | null, reason = ''): Draft | null {
  if (!generic || generic.reason !== '') return generic;
  const { update: _, ...draft } = generic;
  return { ...draft, reason };
}

/** Tells a command that has to wait, although its client has no open call. */
export function tellQueued(event: TraceEvent, reason: string): Draft {
  const command = quote(formatCommand(readCommand(event)));
  return { kind: 'action', text: `${event.node}’s ${command} was queued.`, reason };
}

/** Keeps the caption of a user's action before the caption of its effect in the same event. */
export function keepAction(generic: Draft | null, draft: Draft | null): Draft[] {
  const action = generic?.kind === 'action' && draft?.kind !== 'action' ? generic : null;
  return [action, draft].filter((one) => one !== null);
}

/** Returns a command's rule, unless the caption is also about commands with other rules. */
export function chooseRule(generic: Draft | null, rule = ''): string {
  return generic?.isMixed ? 'The calls overlap, so they can take effect in any order.' : rule;
}
