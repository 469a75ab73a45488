/** The condition parameter. Lessons with a register table let the user type a condition. */
import { askedBy } from '../../sim-core/conditions/asked.ts';
import { conditionOf, type EventWritten } from '../../sim-core/conditions/condition.ts';
import type { Peers } from '../../sim-core/conditions/register-table.ts';
import { eventIn } from '../../sim-core/conditions/typed.ts';
import type { TextParameter } from '../../sim-core/run/lesson.ts';
import type { Texts } from '../../sim-core/run/scenario.ts';

export const CONDITION: TextParameter = {
  name: 'condition',
  title: 'Condition',
  unit: 'text',
  most: 200,
  usual: '',
};

/** Returns the number of messages that the typed condition requires, or the variant's number. */
export function askedIn({ condition = '' }: Texts, peers: Peers, usual: number): number {
  const typed = eventIn(condition);
  const read = condition !== '' && typed.ok ? conditionOf(typed.value) : null;
  return read?.ok ? askedBy(read.value, peers) : usual;
}

/** Returns the typed condition, or the variant's own if nothing was typed. */
export function conditionIn({ condition = '' }: Texts, usual: EventWritten): EventWritten {
  if (condition === '') return usual;
  const typed = eventIn(condition);
  return typed.ok ? typed.value : { unreadable: condition };
}
