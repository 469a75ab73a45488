/**
 * Reader of a sketched diagram. Each row lists a process's events in their order:
 *
 *     P: a>m1 b | c
 *     Q: d | e<m1
 */
import { getItem } from '../../base/checked.ts';
import { formatList } from '../../base/text/format.ts';
import { quoted } from '../../base/text/quoted.ts';
import { accept, isSetting } from '../notation/rows.ts';
import type { Row, SketchResult } from '../notation/rows.ts';
import { computeStamps, listReceived, type Stamp } from './clocks.ts';
import type { Diagram, DiagramEvent, Message } from '../notation/diagram.ts';
import { readMessages, type TypedMessage } from './messages.ts';
import { readAsked } from './read-asked.ts';
import { isCutRow, readCuts } from './read-cuts.ts';
import { readLanes, type Chain, type Lane } from './read-lanes.ts';
import { rejectLabel, type EventToken } from './tokens.ts';

const MAX_EVENTS = 300;

interface TypedEvent extends EventToken {
  readonly process: number;
}

export function readDiagram(rows: readonly Row[]): SketchResult<Diagram> {
  const askRows = rows.filter((row) => isSetting(row, 'ask'));
  const cutRows = rows.filter(isCutRow);
  const read = readLanes(rows.filter((row) => !askRows.includes(row) && !cutRows.includes(row)));
  if (!read.ok) return read;
  const { lanes, listed } = read.value;
  const graph = readGraph(lanes, listed);
  if (!graph.ok) return graph;
  const { events, messages } = graph.value;
  const cuts = readCuts(lanes, cutRows, events);
  if (!cuts.ok) return cuts;
  const drawn = { events, messages, cuts: cuts.value };
  const asked = readAsked(askRows, drawn);
  if (!asked.ok) return asked;
  const processes = lanes.map(({ row }) => row.name);
  const warnings = listWarnings(messages, lanes.length);
  return accept({ kind: 'diagram', processes, ...drawn, asked: asked.value, warnings });
}

function readGraph(
  lanes: readonly Lane[],
  listed: readonly Chain[],
): SketchResult<Pick<Diagram, 'events' | 'messages'>> {
  const events = listEvents(lanes);
  if (!events.ok) return events;
  const read = readMessages(events.value, listed);
  if (!read.ok) return read;
  const messages = read.value;
  const excess = messages[MAX_EVENTS];
  if (excess) return rejectLabel(excess.label, `A diagram can have ${MAX_EVENTS} messages.`);
  const stamps = computeStamps({ events: events.value, messages }, lanes.length);
  if (!stamps.every((stamp) => stamp !== undefined)) {
    return rejectCycle(events.value, messages, stamps);
  }
  return accept({
    events: nameEvents(events.value, stamps),
    messages: messages.map(({ name, send, receive }) => ({ name, send, receive })),
  });
}

function listEvents(lanes: readonly Lane[]): SketchResult<TypedEvent[]> {
  const events = lanes.flatMap(({ tokens }, process) =>
    tokens.flatMap((token) => (token.is === 'event' ? { ...token, process } : [])),
  );
  const excess = events[MAX_EVENTS];
  if (excess) return rejectLabel(excess, `A diagram can have ${MAX_EVENTS} events.`);
  const names = events.map(({ name }) => name);
  const repeated = events.find(({ name }, index) => name !== '' && names.indexOf(name) < index);
  if (!repeated) return accept(events);
  return rejectLabel(repeated, `Two events are named ${quoted(repeated.name)}. Rename one.`);
}

function nameEvents(events: readonly TypedEvent[], stamps: readonly Stamp[]): DiagramEvent[] {
  const actions = events.map(({ arrows }) =>
    arrows.map(({ isSend, name }) => `${isSend ? 'send' : 'receive'} ${name}`).join(' and '),
  );
  return events.map(({ name, process, row }, index) => {
    const stamp = getItem(stamps, index);
    if (name !== '') return { name, isNamed: true, process, ...stamp };
    const action = getItem(actions, index);
    const alike = events.filter((one, other) => one.name === '' && actions[other] === action);
    const isAlone = action !== '' && alike.filter((one) => one.row === row).length === 1;
    const title = isAlone ? action : `event ${getItem(stamp.vector, process)}`;
    const place = isAlone && alike.length === 1 ? '' : ` at ${row.name}`;
    return { name: title + place, isNamed: false, process, ...stamp };
  });
}

/** Follows blocked receipts from process to process, until it meets one again. */
function rejectCycle(
  events: readonly TypedEvent[],
  messages: readonly TypedMessage[],
  stamps: readonly (Stamp | undefined)[],
): SketchResult<never> {
  const path: TypedMessage[] = [];
  for (let event = stamps.indexOf(undefined); ;) {
    const { process } = getItem(events, event);
    const first = events.findIndex((one, index) => one.process === process && !stamps[index]);
    const message = getItem(
      listReceived(messages, first).filter(({ send }) => !stamps[send]),
      0,
    );
    if (path.includes(message)) {
      const subject = message.name === '' ? 'This message' : quoted(message.name);
      const advice = 'Move its receipt to the right, or its send to the left.';
      return rejectLabel(message.label, `${subject} would arrive before it is sent. ${advice}`);
    }
    path.push(message);
    event = message.send;
  }
}

function listWarnings(messages: readonly Message[], processes: number): string[] {
  if (messages.length === 0 && processes > 1) {
    return ['The diagram has no messages. Type “a>m1” for a send, and “b<m1” for its receipt.'];
  }
  const names = messages.filter(({ receive }) => receive === null).map(({ name }) => name);
  return names.length === 0 ? [] : [`No event receives ${formatList(names)}.`];
}
