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
import { distance } from '../../model/canvas/geometry.ts';

/** In a run of steps, an arrow of this width is far from the rest of its broadcast. */
const LATE_WIDTH = 400;
/** Two arrows from one point look like one if their ends are nearer than this. */
const SAME_LINE = 6;

export interface LabelGroups {
  /** Equal for the arrows of one group. */
  getKey(arrow: ArrowMark): string;
  /** True for evidence, which shares a label only with its own broadcast. */
  isApart(arrow: ArrowMark): boolean;
  getTurn(arrow: ArrowMark): Turn;
}

/** The place of a message among the different ones on its line, in the order of arrival. */
export interface Turn {
  readonly index: number;
  readonly count: number;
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
  const listOnLine = ({ points: [from, to] }: ArrowMark): ArrowMark[] =>
    (byStart.get(from?.x) ?? []).filter(({ points: [a, b], copy }) => {
      return !copy && a!.y === from!.y && distance(b!, to!) < SAME_LINE;
    });
  const getTurn = (arrow: ArrowMark): Turn => {
    const line = (arrow.end === 'head' ? listOnLine(arrow) : []).sort((a, b) => a.until - b.until);
    const texts = [...new Set(line.map(getText))];
    return { index: Math.max(0, texts.indexOf(getText(arrow))), count: texts.length || 1 };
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
  return { getKey, isApart, getTurn };
}
