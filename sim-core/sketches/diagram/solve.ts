/** The answer key of a sketched diagram. */
import { getItem } from '../../base/checked.ts';
import { formatList } from '../../base/text/format.ts';
import { formatVector, type AnswerKey, type Cell, type Question } from '../notation/answer-key.ts';
import { findPrevious, isBefore, listConcurrent, listReceived } from './clocks.ts';
import { findCrossings } from './cuts.ts';
import type { Clock, Diagram, DiagramEvent, Message } from '../notation/diagram.ts';

const CLOCK_NAMES = { lamport: 'Lamport stamp', vector: 'Vector stamp' } as const;

export function solveDiagram(diagram: Diagram): AnswerKey {
  const { asked, processes, events, cuts } = diagram;
  const hasStamps = asked.clocks.length > 0 && events.length > 0;
  const start = 'Clocks start at 0, and every event adds 1.';
  const order = `A vector lists ${formatList(processes)} in that order.`;
  return {
    givens: hasStamps ? [start, ...(asked.clocks.includes('vector') ? [order] : [])] : [],
    questions: [
      ...(asked.cuts && cuts.length > 0 ? [askCuts(diagram)] : []),
      ...asked.concurrent.map((event) => askConcurrent(diagram, event)),
      ...(asked.pairs.length > 0 ? [askPairs(diagram)] : []),
      ...(hasStamps ? [askStamps(diagram)] : []),
    ],
    notes: [],
  };
}

function askStamps(diagram: Diagram): Question {
  const { clocks } = diagram.asked;
  return {
    ask: `What ${clocks.length > 1 ? 'are the stamps' : 'is the stamp'} of each event?`,
    columns: clocks.map((clock) => CLOCK_NAMES[clock]),
    rows: diagram.events.map(({ name, lamport, vector }, event) => ({
      label: name,
      cells: clocks.map((clock) => ({
        id: `${clock} ${name}`,
        name: `${CLOCK_NAMES[clock]} of ${name}`,
        answer:
          clock === 'lamport' ? { is: 'integer', value: lamport } : { is: 'vector', value: vector },
        reason: explainStamp(diagram, clock, event),
        focus: { on: 'stamp', clock, event },
      })),
    })),
    listsReasons: false,
  };
}

function explainStamp(diagram: Diagram, clock: Clock, index: number): string {
  const { events, messages, processes } = diagram;
  const format = (event: DiagramEvent): string =>
    clock === 'lamport' ? String(event.lamport) : formatVector(event.vector);
  const event = getItem(events, index);
  const process = getItem(processes, event.process);
  const previous = events[findPrevious(diagram, index) ?? -1];
  const before = previous ?? { ...event, lamport: 0, vector: event.vector.map(() => 0) };
  const state = previous
    ? `has ${format(before)} after ${before.name}`
    : `starts at ${format(before)}`;
  const received = listReceived(messages, index).map(({ name, send }) => {
    const sender = getItem(events, send);
    return `${name || `the message from ${sender.name}`} carries ${format(sender)}`;
  });
  const facts = [`${process} ${state}`, ...received];
  const merge = clock === 'lamport' ? 'takes the maximum' : 'takes the maximum of each entry';
  const tick = clock === 'lamport' ? 'adds 1' : 'adds 1 to its own entry';
  const rule = received.length > 0 ? `${merge} and ${tick}` : tick;
  return `${facts.join(', and ')}. ${process} ${rule}, which gives ${format(event)}.`;
}

function askConcurrent(diagram: Diagram, event: number): Question {
  const ask = `Which events are concurrent with ${getItem(diagram.events, event).name}?`;
  const rows = [{ label: '', cells: [solveConcurrent(diagram, event)] }];
  return { ask, columns: [], rows, listsReasons: false };
}

export function solveConcurrent({ events }: Diagram, index: number): Cell {
  const event = getItem(events, index);
  const { name } = event;
  const before = listNames(events.filter((one) => isBefore(one, event)));
  const after = listNames(events.filter((one) => isBefore(event, one)));
  const value = listNames(listConcurrent(events, event));
  const reason = [
    `${abridge(before) || 'No event'} ${before.length > 1 ? 'happen' : 'happens'} before ${name}.`,
    `${name} happens before ${abridge(after) || 'no event'}.`,
    value.length > 0 ? 'The others are concurrent with it.' : '',
  ];
  return {
    id: `concurrent ${name}`,
    name: `Events concurrent with ${name}`,
    answer: { is: 'set', value, options: listNames(events.filter((one) => one !== event)) },
    reason: reason.join(' ').trim(),
    focus: { on: 'event', event: index },
  };
}

function askPairs({ events, asked }: Diagram): Question {
  const rows = asked.pairs.map(([first, second]) => {
    const a = getItem(events, first);
    const b = getItem(events, second);
    const cell: Cell = {
      id: `${a.name} before ${b.name}`,
      name: `Does ${a.name} happen before ${b.name}?`,
      answer: { is: 'yes-no', value: isBefore(a, b) },
      reason: explainOrder(a, b),
      focus: { on: 'event', event: first },
    };
    return { label: `${a.name} → ${b.name}`, cells: [cell] };
  });
  return {
    ask: 'Does the first event happen before the second?',
    columns: [],
    rows,
    listsReasons: true,
  };
}

function explainOrder(a: DiagramEvent, b: DiagramEvent): string {
  if (a === b) return 'No event happens before itself.';
  const [first, second] = [a, b].map(({ name, vector }) => `${name}’s ${formatVector(vector)}`);
  if (isBefore(a, b)) return `No entry of ${first} exceeds that of ${second}.`;
  if (isBefore(b, a))
    return `${b.name} comes first: no entry of ${second} exceeds that of ${first}.`;
  return `They are concurrent: ${first} and ${second} each have a greater entry.`;
}

const MOST_NAMES = 12;

function abridge(names: readonly string[]): string {
  return names.length > MOST_NAMES ? `${names.length} events` : formatList(names);
}

function listNames(events: readonly DiagramEvent[]): string[] {
  return events.map(({ name }) => name);
}

function askCuts(diagram: Diagram): Question {
  const subject = diagram.cuts.length > 1 ? 'each cut' : 'the cut';
  const hasMessages = diagram.messages.length > 0;
  return {
    ask: `Is ${subject} consistent${hasMessages ? ', and which messages are in flight' : ''}?`,
    columns: hasMessages ? ['Consistent', 'In flight'] : ['Consistent'],
    rows: diagram.cuts.map(({ name }, cut) => ({
      label: name === '' ? '' : `Cut ${name}`,
      cells: solveCut(diagram, cut).slice(0, hasMessages ? 2 : 1),
    })),
    listsReasons: true,
  };
}

function solveCut(diagram: Diagram, index: number): Cell[] {
  const cut = getItem(diagram.cuts, index);
  const { inFlight, backwards } = findCrossings(diagram, cut);
  const names = nameMessages(diagram);
  const listOf = (some: readonly Message[]): string[] =>
    names.filter((_, position) => some.includes(getItem(diagram.messages, position)));
  const describe = (some: readonly Message[]): string =>
    `${formatList(listOf(some))} ${some.length > 1 ? 'are' : 'is'}`;
  const title = cut.name === '' ? 'the cut' : `cut ${cut.name}`;
  const focus = { on: 'cut', cut: index } as const;
  return [
    {
      id: `cut ${cut.name}`.trim(),
      name: `Consistency of ${title}`,
      answer: { is: 'yes-no', value: backwards.length === 0 },
      reason:
        backwards.length === 0
          ? `Every message that is received before ${title} is also sent before it.`
          : `${describe(backwards)} received before ${title}, but sent after it.`,
      focus,
    },
    {
      id: `in flight ${cut.name}`.trim(),
      name: `Messages in flight at ${title}`,
      answer: { is: 'set', value: listOf(inFlight), options: names },
      reason:
        inFlight.length === 0
          ? `Every message that is sent before ${title} is also received before it.`
          : `${describe(inFlight)} sent before ${title}, but not received before it.`,
      focus,
    },
  ];
}

/** Returns a unique name for each arrow: "m1", "m1 to Q" or "a→b". */
function nameMessages({ messages, events, processes }: Diagram): string[] {
  return messages.map(({ name, send, receive }) => {
    const receipt = events[receive ?? -1];
    if (!receipt) return name;
    if (name === '') return `${getItem(events, send).name}→${receipt.name}`;
    const copies = messages.filter((one) => one.name === name);
    if (copies.length === 1) return name;
    const again = copies.filter((one) => events[one.receive ?? -1]?.process === receipt.process);
    return `${name} to ${again.length > 1 ? receipt.name : getItem(processes, receipt.process)}`;
  });
}
