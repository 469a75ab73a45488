/**
 * Label groups: the arrows that share one label. They are a broadcast, the replies to it if all are
 * equal, a message and the relays that pass it on unchanged, or the messages on one line.
 */
import { group } from 'd3-array';
import { getExchanges, type Message } from '../../../model/figure/fold/exchanges.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { getLabelsOfMessage } from '../../../model/figure/message-labels.ts';
import type { Drawing } from '../../plot/drawing.ts';
import type { ArrowMark } from './arrow-layout.ts';
import { showsDetails } from './lane-boxes.ts';
import { distance } from '../../../model/canvas/geometry.ts';

/** In a run of steps, an arrow of this width is far from the rest of its broadcast. */
const LATE_WIDTH = 400;
/** Two arrows from one point look like one if their ends are nearer than this. */
const SAME_LINE = 6;

export interface LabelGroups {
  /** Equal for the arrows of one group. */
  getKey(arrow: ArrowMark): string;
  /** True for evidence, which shares a label only with its own broadcast. */
  isApart(arrow: ArrowMark): boolean;
  /** Returns the arrows on this one's line in the order of arrival, if their labels differ. */
  listJoined(arrow: ArrowMark): readonly ArrowMark[];
}

export function groupLabels(drawing: Drawing, front: readonly ArrowMark[]): LabelGroups {
  const { traceIndex, verdicts } = drawing;
  const { trace } = traceIndex;
  const { find, handlings } = getExchanges(traceIndex);
  const drawn = new Set(front.map(({ sent }) => find(sent)));
  const witnesses = verdicts
    .filter(({ tone }) => tone !== 'holds')
    .flatMap(({ witness }) => witness);
  const marked = front.filter(({ isEdited, weight }) => isEdited || weight === 'lit');
  const events = [
    ...marked.map(({ sent }) => sent),
    ...witnesses,
    ...(getFigure(trace)?.frame?.evidence ?? []),
  ];
  const evidence = new Set(events.map((event) => find(event) ?? find(handlings[event] ?? -1)));
  const getText = ({ sent }: Pick<ArrowMark, 'sent'>) => getLabelsOfMessage(trace, sent).texts[0];
  const findFirstOfGroup = (message: Message): Message => {
    const { cause, request, span } = message;
    const isEqual = (other: Message): boolean => getText(other.span) === getText(span);
    const goesOn = cause && trace.lane(cause.span.sent) !== trace.peerLane(span.sent);
    if (goesOn && drawn.has(cause) && isEqual(cause)) return findFirstOfGroup(cause);
    const replies = (request?.broadcast ?? [])
      .flatMap(({ sequels }) => sequels)
      .filter((one) => one.request && drawn.has(one));
    return replies.every(isEqual) ? (replies[0] ?? message) : message;
  };
  // Two messages may share one line, and the label of either would hide the other.
  const byStart = group(front, ({ points }) => points[0]?.x);
  const listOnLine = ({ points: own }: ArrowMark): ArrowMark[] =>
    (byStart.get(own[0]!.x) ?? []).filter(({ points, copy }) => {
      return (
        !copy && points[0]!.y === own[0]!.y && distance(points.at(-1)!, own.at(-1)!) < SAME_LINE
      );
    });
  const listJoined = (arrow: ArrowMark): ArrowMark[] => {
    const line = arrow.end === 'head' ? listOnLine(arrow) : [];
    const differs = line.length > 1 && line.some((one) => getText(one) !== getText(arrow));
    return differs ? line.sort((a, b) => a.until - b.until) : [];
  };
  const isApart = (arrow: ArrowMark): boolean =>
    trace.data.isStepwise ||
    showsDetails(drawing) ||
    (find(arrow.sent)?.broadcast.some((one) => evidence.has(one)) ?? true) ||
    listOnLine(arrow).length > 1;
  const getKey = (arrow: ArrowMark): string => {
    const { sent, points } = arrow;
    if (!isApart(arrow)) return String(trace.cause(findFirstOfGroup(find(sent)!).span.sent));
    const isLate = trace.data.isStepwise && points.at(-1)!.x - points[0]!.x > LATE_WIDTH;
    return `${trace.cause(sent)} ${isLate ? 'late' : 'apart'}`;
  };
  return { getKey, isApart, listJoined };
}

/** A longer list is shortened to its ends. */
const MAX_JOINED = 3;

/** Labels that differ only in a last value have their name once: "request 2, then 3". */
export function joinLabels([first = '', ...others]: readonly string[]): string {
  if (others.every((text) => text === first)) return `${first} ×${others.length + 1}`;
  const getName = (text: string): string => text.replace(/ \S*\d$/, ' ');
  const name = getName(first);
  const isShared = others.every((text) => getName(text) === name);
  const rest = isShared ? others.map((text) => text.slice(name.length)) : others;
  const middle = others.length < MAX_JOINED ? rest.slice(0, -1) : ['…'];
  return [first, ...middle, `then ${rest.at(-1)}`].join(', ');
}
