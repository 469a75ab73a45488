/** The condition parameter. Lessons with a register table let the user type a condition. */
import { countRequired } from '../conditions/required-count.ts';
import { parseCondition, type EventExpression } from '../conditions/condition.ts';
import type { Peers } from '../conditions/register-table.ts';
import { parseEvent } from '../conditions/parse-event.ts';
import type { HeldValue, TextParameter } from '../../../sim-core/lesson/lesson.ts';
import type { Texts } from '../../../sim-core/lesson/scenario.ts';

export const CONDITION: TextParameter = {
  name: 'condition',
  title: 'Condition',
  unit: 'text',
  most: 200,
  usual: '',
};

/** The condition of the table's first handler, to show on its lane. */
export const FIRST_RULE: HeldValue = {
  name: 'rule',
  part: 'table',
  path: ['events', '0', 'condition', 'unit'],
};

/** Returns the number of messages that the typed condition requires, or the variant's number. */
export function getRequiredCount(
  { condition = '' }: Texts,
  peers: Peers,
  fallback: number,
): number {
  const typed = parseEvent(condition);
  const read = condition !== '' && typed.ok ? parseCondition(typed.value) : null;
  return read?.ok ? countRequired(read.value, peers) : fallback;
}

/** Returns the typed condition, or the variant's own if nothing was typed. */
export function getCondition(
  { condition = '' }: Texts,
  fallback: EventExpression,
): EventExpression {
  if (condition === '') return fallback;
  const typed = parseEvent(condition);
  return typed.ok ? typed.value : { unreadable: condition };
}
