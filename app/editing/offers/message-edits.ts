/** Edits of one message. */
import { ms, timeWords } from '../../../sim-core/base/time.ts';
import type { MessageName } from '../../../sim-core/run/spec.ts';
import { edit, type Edit, type Offer } from './edit.ts';
import { DELAY, delayOf, interventionWords, isAbout } from './interventions.ts';
import type { MessageAt, EditPlace } from './place.ts';

export function messageOffer(place: EditPlace): Offer | null {
  const { message } = place;
  if (!message) return null;
  const { type, n, copy, from, to } = message.name;
  const which = copy === 0 ? `${n + 1}` : `${n + 1}, copy ${copy}`;
  return {
    about: 'message',
    name: `${type} ${which}, ${from} → ${to}`,
    sections: [usualEdits(place, message), timeEdits(place, message)],
  };
}

function usualEdits({ run, at }: EditPlace, { name, span }: MessageAt): readonly Edit[] {
  const { links, spec } = run;
  const drop = { do: 'drop', ...name } as const;
  const ordered = links === 'ordered';
  const dropped = span?.fate === 'lost' && span.why === 'you';
  const taken = spec.interventions.some((one) => one.do === 'drop' && isAbout(one, name));
  const short = ordered ? 'Reset the connection here' : 'Drop';
  const drops = edit('drop', short, drop, interventionWords(drop, links));
  const free = !taken && !dropped && (ordered || span?.fate !== 'lost');
  return [...(free ? [drops] : []), delayEdit({ run, at }, name), duplicateEdit(name)];
}

/** Each use adds to the previous delay. */
function delayEdit({ run }: Pick<EditPlace, 'run' | 'at'>, name: MessageName): Edit {
  const before = delayOf(run.spec.interventions, name);
  const more = before > 0 ? ' more' : '';
  const by = before + DELAY;
  return edit('delay', `Delay by ${timeWords(DELAY)}${more}`, { do: 'delay', by, ...name });
}

function duplicateEdit(name: MessageName): Edit {
  return edit('duplicate', 'Duplicate', { do: 'duplicate', ...name });
}

/**
 * Offers delivery at the playhead if the message is in flight, and otherwise just after its send.
 */
function timeEdits({ run: { trace }, now }: EditPlace, { name, span }: MessageAt): readonly Edit[] {
  const sent = span ? trace.at(span.sent) : 0;
  const ends = span && span.until >= 0 ? trace.at(span.until) : trace.ends;
  const underway = sent < now && now < ends;
  const when = underway ? now : sent + 1;
  const short = underway ? 'Deliver now' : 'Deliver as soon as it is sent';
  return [
    edit('deliver', `${short}, at ${timeWords(when)}`, { do: 'deliver', at: when, ...name }),
    edit('last', 'Deliver last', { do: 'last', ...name }),
    edit('delay long', 'Delay by 100 ms', { do: 'delay', by: ms(100), ...name }),
  ];
}
