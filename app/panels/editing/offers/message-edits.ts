/** Edits of one message. */
import { getItem } from '../../../../sim-core/base/checked.ts';
import { ms, formatTime } from '../../../../sim-core/base/time.ts';
import type { LinkKind, MessageName } from '../../../../sim-core/spec/spec.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { nameMessage } from '../../../../sim-core/trace/words/messages.ts';
import { edit, type Edit, type EditGroup } from './edit.ts';
import { DELAY, getDelay, isForMessage } from './interventions.ts';
import { formatIntervention } from './format-intervention.ts';
import type { TargetMessage, EditContext } from './edit-context.ts';

export function messageGroup(context: EditContext): EditGroup | null {
  const { message } = context;
  if (!message) return null;
  const { links, trace } = context.run;
  const addTitle = (one: Edit): Edit => ({
    ...one,
    title: formatIntervention(getItem(one.interventions, 0), links, trace),
  });
  const sections = [commonEdits(context, message), timeEdits(context, message)];
  return {
    about: 'message',
    name: nameGroup(trace, message),
    sections: sections.map((edits) => edits.map(addTitle)),
  };
}

/** "“msg 20”, P → B", or "reply 1, server → A" if the arrow has no label of its own. */
function nameGroup(trace: Trace, { name, span }: TargetMessage): string {
  const { type, n, copy, from, to } = name;
  const label = span ? nameMessage(trace, trace.event(span.sent)) : type;
  const title = label.startsWith('“') ? label : `${type} ${n + 1}`;
  return `${title}${copy === 0 ? '' : `, copy ${copy}`}, ${from} → ${to}`;
}

function commonEdits({ run, at }: EditContext, { name, span }: TargetMessage): readonly Edit[] {
  const { links, spec } = run;
  const drop = { do: 'drop', ...name } as const;
  const ordered = links === 'ordered';
  const dropped = span?.fate === 'lost' && span.why === 'you';
  const hasDrop = spec.interventions.some((one) => one.do === 'drop' && isForMessage(one, name));
  const short = ordered ? 'Drop (resets the connection)' : 'Drop';
  const drops = edit('drop', short, drop);
  const canDrop = !hasDrop && !dropped && (ordered || span?.fate !== 'lost');
  return [...(canDrop ? [drops] : []), delayEdit({ run, at }, name), duplicateEdit(name, links)];
}

/** Offers a delay. Each use adds to the message's previous delay. */
function delayEdit({ run }: Pick<EditContext, 'run' | 'at'>, name: MessageName): Edit {
  const before = getDelay(run.spec.interventions, name);
  const more = before > 0 ? ' more' : '';
  const by = before + DELAY;
  return edit('delay', `Delay by ${formatTime(DELAY)}${more}`, { do: 'delay', by, ...name });
}

function duplicateEdit(name: MessageName, links: LinkKind): Edit {
  const short = links === 'ordered' ? 'Duplicate (TCP would not)' : 'Duplicate';
  return edit('duplicate', short, { do: 'duplicate', ...name });
}

/**
 * Offers delivery at the playhead if the message is in flight, and otherwise just after its send.
 */
function timeEdits(
  { run: { trace }, now }: EditContext,
  { name, span }: TargetMessage,
): readonly Edit[] {
  const sent = span ? trace.at(span.sent) : 0;
  const ends = span && span.until >= 0 ? trace.at(span.until) : trace.ends;
  const isInFlight = sent < now && now < ends;
  const when = isInFlight ? now : sent + 1;
  const short = isInFlight ? 'Deliver now' : 'Deliver as soon as it is sent';
  return [
    edit('deliver', `${short}, at ${formatTime(when)}`, { do: 'deliver', at: when, ...name }),
    edit('last', 'Deliver last', { do: 'last', ...name }),
    edit('delay long', 'Delay by 100 ms', { do: 'delay', by: ms(100), ...name }),
  ];
}
