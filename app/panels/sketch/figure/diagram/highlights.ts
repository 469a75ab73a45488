/** What the figure of a diagram marks to explain an answer. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { findPrevious, listConcurrent } from '../../../../../sim-core/sketches/diagram/clocks.ts';
import { listReceived } from '../../../../../sim-core/sketches/diagram/clocks.ts';
import { findCrossings, type Crossings } from '../../../../../sim-core/sketches/diagram/cuts.ts';
import type { Diagram, Message } from '../../../../../sim-core/sketches/notation/diagram.ts';
import type { PictureView } from '../scene/view.ts';

export interface Highlights extends Crossings {
  /** The event that the focus is about. */
  readonly event: number | null;
  readonly showsCone: boolean;
  /** Events with a ring, and what that means. */
  readonly ringed: readonly number[];
  readonly meaning: string;
  /** If set, all other messages are dimmed. */
  readonly messages: readonly Message[] | null;
  /** If set, all other cuts are dimmed. It is -1 to dim all. */
  readonly cut: number | null;
}

const NONE: Highlights = {
  event: null,
  showsCone: false,
  ringed: [],
  meaning: '',
  messages: null,
  cut: null,
  inFlight: [],
  backwards: [],
};

export function findHighlights(diagram: Diagram, { showsAnswers, focus }: PictureView): Highlights {
  const { events, messages, cuts } = diagram;
  if (!showsAnswers) return NONE;
  if (focus?.on === 'stamp') {
    const { event } = focus;
    const received = listReceived(messages, event);
    const sources = [findPrevious(diagram, event), ...received.map(({ send }) => send)];
    const ringed = [...new Set(sources)].filter((source) => source !== null);
    const meaning = `gives ${getItem(events, event).name} its stamp`;
    return { ...NONE, event, ringed, meaning, messages: received, cut: -1 };
  }
  if (focus?.on === 'event') {
    const event = getItem(events, focus.event);
    const ringed = listConcurrent(events, event).map((one) => events.indexOf(one));
    const meaning = `concurrent with ${event.name}`;
    return { ...NONE, event: focus.event, showsCone: true, ringed, meaning, cut: -1 };
  }
  const cut = focus?.on === 'cut' ? focus.cut : cuts.length === 1 ? 0 : null;
  return cut === null ? NONE : { ...NONE, ...findCrossings(diagram, getItem(cuts, cut)), cut };
}
