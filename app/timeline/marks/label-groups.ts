/**
 * Label groups: the arrows that share one label. They are a broadcast, the replies to it if all are
 * equal, or a message and the relays that pass it on unchanged.
 */
import { group } from 'd3-array';
import { getExchanges, type Message } from '../../model/figure/fold/exchanges.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { getLabelsOfMessage } from '../../model/figure/message-labels.ts';
import type { Drawing } from '../plot/drawing.ts';
import type { ArrowMark } from './arrow-layout.ts';
import { showsDetails } from './lane-boxes.ts';

/** In a run of steps, an arrow of this width is far from the rest of its broadcast. */
const LATE_WIDTH = 400;

export interface LabelGroups {
  /** Equal for the arrows of one group. */
  getKey(arrow: ArrowMark): string;
  /** True for evidence, which shares a label only with its own broadcast. */
  isApart(arrow: ArrowMark): boolean;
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
  const getText = ({ span }: Message) => getLabelsOfMessage(trace, span.sent).texts[0];
  const findFirstOfGroup = (message: Message): Message => {
    const { cause, request, span } = message;
    const isEqual = (other: Message): boolean => getText(other) === getText(message);
    const goesOn = cause && trace.lane(cause.span.sent) !== trace.peerLane(span.sent);
    if (goesOn && drawn.has(cause) && isEqual(cause)) return findFirstOfGroup(cause);
    const replies = (request?.broadcast ?? [])
      .flatMap(({ sequels }) => sequels)
      .filter((one) => one.request && drawn.has(one));
    return replies.every(isEqual) ? (replies[0] ?? message) : message;
  };
  // Two messages may share one line, and the label of either would hide the other.
  const byEnd = group(front, ({ points }) => points[1]?.x);
  const sharesLine = (arrow: ArrowMark): boolean => {
    const [from, to] = arrow.points;
    return (byEnd.get(to?.x) ?? []).some(
      ({ sent, points: [a, b] }) => sent !== arrow.sent && a?.x === from?.x && b?.y === to?.y,
    );
  };
  const isApart = (arrow: ArrowMark): boolean =>
    trace.data.isStepwise ||
    showsDetails(drawing) ||
    (find(arrow.sent)?.broadcast.some((one) => evidence.has(one)) ?? true) ||
    sharesLine(arrow);
  const getKey = (arrow: ArrowMark): string => {
    const { sent, points } = arrow;
    if (!isApart(arrow)) return String(trace.cause(findFirstOfGroup(find(sent)!).span.sent));
    const isLate = trace.data.isStepwise && points.at(-1)!.x - points[0]!.x > LATE_WIDTH;
    return `${trace.cause(sent)} ${isLate ? 'late' : 'apart'}`;
  };
  return { getKey, isApart };
}
