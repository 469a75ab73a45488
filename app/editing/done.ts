/** Screen reader announcements of an edit and its effect on the run. */
import type { LinkKind } from '../../sim-core/run/spec.ts';
import type { PlainWords } from '../../sim-core/trace/guide.ts';
import type { Interventions } from '../session/history.ts';
import { solvedWords, verdictWords } from '../words/claim-words.ts';
import type { OpenRun } from '../run/open-run.ts';
import { turnedVerdicts } from './before.ts';
import { interventionWords, textOf } from './offers/interventions.ts';

/** "Dropped put 1 from A to server. Now: The store is not linearizable." */
export function doneSentence(before: OpenRun, now: OpenRun): string {
  const what = doneWords(
    before.spec.interventions,
    now.spec.interventions,
    now.links,
    now.trace.data.guide?.words,
  );
  const solved = before.solved === null ? solvedWords(now) : null;
  return [what, changeWords(before, now), solved].filter(Boolean).join(' ');
}

/** Describes the interventions that were added, or else those that were removed. */
export function doneWords(
  before: Interventions,
  now: Interventions,
  links: LinkKind,
  words?: PlainWords,
): string {
  const added = missingFrom(before, now).map((one) => past(interventionWords(one, links, words)));
  const removed = missingFrom(now, before).map((one) => interventionWords(one, links, words));
  if (added.length > 0) return `${added.join('. ')}.`;
  return removed.length > 0 ? `Removed: ${removed.join('; ')}.` : '';
}

function changeWords(before: OpenRun, now: OpenRun): string {
  if (before.fingerprint === now.fingerprint) return 'The run did not change.';
  const turned = turnedVerdicts(before, now).map((verdict) => {
    const isKept = verdict.outcome === 'holds' && verdict.kind === 'always';
    return `${isKept ? 'Now holds' : 'Now'}: ${verdictWords(verdict)}.`;
  });
  return turned.length > 0 ? turned.join(' ') : 'No verdict changed.';
}

const PAST: readonly (readonly [RegExp, string])[] = [
  [/^Drop /, 'Dropped '],
  [/^Delay /, 'Delayed '],
  [/^Duplicate /, 'Duplicated '],
  [/^Deliver /, 'Delivered '],
  [/^Reset the connection /, 'Reset the connection '],
];

function past(words: string): string {
  const known = PAST.find(([imperative]) => imperative.test(words));
  return known ? words.replace(...known) : words;
}

function missingFrom(list: Interventions, others: Interventions): Interventions {
  const there = new Set(list.map(textOf));
  return others.filter((one) => !there.has(textOf(one)));
}
