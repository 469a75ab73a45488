/** The text alternative of a diagram's figure. It says what the figure shows, and no more. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { capitalise, formatList } from '../../../../../sim-core/base/text/format.ts';
import type { Cut, Diagram, Message } from '../../../../../sim-core/sketches/notation/diagram.ts';
import type { DrawnDiagram } from './marks.ts';
import { formatStamp } from './metrics.ts';

export function describeDiagram({ diagram, highlights, showsStamps }: DrawnDiagram): string {
  const { processes, events, messages, cuts } = diagram;
  const rows = processes.map((process, index) => {
    const own = events.filter((event) => event.process === index);
    const names = own.map((event) => {
      return showsStamps ? `${event.name} (${formatStamp(diagram, event)})` : event.name;
    });
    return `${process} has ${formatList(names) || 'no events'}.`;
  });
  const listMessages = (some: readonly Message[]) => some.map((one) => nameMessage(diagram, one));
  const marked = [
    ['in flight at the cut', listMessages(highlights.inFlight)],
    ['crosses the cut backwards', listMessages(highlights.backwards)],
    [highlights.meaning, highlights.ringed.map((event) => getItem(events, event).name)],
  ] as const;
  return [
    'Space-time diagram.',
    ...rows,
    ...messages.map((message) => describeMessage(diagram, message)),
    ...cuts.map((cut) => describeCut(diagram, cut)),
    ...marked.flatMap(([meaning, names]) => {
      return names.length > 0 ? `${capitalise(meaning)}: ${formatList(names)}.` : [];
    }),
  ].join(' ');
}

export function nameCut({ name }: Cut): string {
  return name === '' ? 'The cut' : `Cut ${name}`;
}

function nameMessage({ events }: Diagram, { name, send }: Message): string {
  return name || `the message from ${getItem(events, send).name}`;
}

function describeMessage({ events }: Diagram, { name, send, receive }: Message): string {
  const from = `${name ? `Message ${name}` : 'A message'} goes from ${getItem(events, send).name}`;
  if (receive === null) return `${from}, and nobody receives it.`;
  return `${from} to ${getItem(events, receive).name}.`;
}

function describeCut({ processes, events }: Diagram, cut: Cut): string {
  const places = processes.map((name, process) => {
    const last = events.filter((one) => one.process === process)[getItem(cut.counts, process) - 1];
    return `${name} ${last ? `after ${last.name}` : 'at its start'}`;
  });
  return `${nameCut(cut)} crosses ${formatList(places)}.`;
}
