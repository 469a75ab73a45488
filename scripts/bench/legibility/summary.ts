/**
 * Legibility figures of all lessons. Shares of messages are means over lessons, so that a lesson
 * with 500 messages counts once.
 */
import { median, type Figures } from '../figure.ts';
import type { Legibility } from './measure.ts';

const MIN_LEGIBLE_SHARE = 0.8;

export function summarise(rows: readonly Legibility[]): Figures {
  const sum = (of: (row: Legibility) => number): number => addUp(rows.map(of));
  const count = (predicate: (row: Legibility) => boolean): number => rows.filter(predicate).length;
  const mean = (of: (row: Legibility) => number): number => {
    const known = rows.map(of).filter((value) => !Number.isNaN(value));
    return addUp(known) / known.length;
  };
  const windowShares = rows.map(({ windowShare }) => windowShare);
  return {
    lessons: rows.length,
    window_share_mean: mean(({ windowShare }) => windowShare),
    window_share_median: median(windowShares),
    window_share_least: Math.min(...windowShares),
    important_steep: mean(({ important }) => important.steep),
    important_labelled: mean(({ important }) => important.labelled),
    important_legible: mean(({ important }) => important.legible),
    key_steep: mean(({ key }) => key.steep),
    key_labelled: mean(({ key }) => key.labelled),
    key_legible: mean(({ key }) => key.legible),
    labels_turned_over_45: sum(({ labels }) => labels.turned) / sum(({ labels }) => labels.all),
    level_labels_crossed_by_another_arrow:
      sum(({ labels }) => labels.crossed) / sum(({ labels }) => labels.level),
    texts_overlapping: sum(({ overlaps }) => overlaps.length),
    lessons_without_messages: count(({ important }) => important.count === 0),
    lessons_with_all_steps_inside: count(({ hasAllStepsInside }) => hasAllStepsInside),
    lessons_with_numbered_steps: count(({ hasNumberedSteps }) => hasNumberedSteps),
    lessons_legible: count(isLegible),
  };
}

/** A legible lesson must have important messages, but it need not have key messages. */
export function isLegible({ hasAllStepsInside, important, key }: Legibility): boolean {
  const hasLegibleKey = key.count === 0 || key.legible >= MIN_LEGIBLE_SHARE;
  return hasAllStepsInside && important.legible >= MIN_LEGIBLE_SHARE && hasLegibleKey;
}

/** Returns one line that says why a lesson is not legible. */
export function describeLesson(row: Legibility): string {
  const { lesson, important, key, illegible } = row;
  if (important.count === 0) return `${lesson}: no important messages`;
  const reasons = illegible.map(({ reason }) => reason);
  const parts = [
    `${illegible.length} of ${important.count} important messages illegible`,
    `${illegible.filter(({ isKey }) => isKey).length} of ${key.count} key`,
    ...[...new Set(reasons)].map(
      (reason) => `${reasons.filter((other) => other === reason).length} ${reason}`,
    ),
    ...(row.hasAllStepsInside ? [] : ['a step is out of view']),
  ];
  return `${lesson}: ${parts.join(', ')}`;
}

function addUp(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
