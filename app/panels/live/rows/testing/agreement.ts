/** Checks that a live timeline agrees with the whole run, of which it has only a window. */
import { getFields } from '../../../../../sim-core/base/text/fields.ts';
import type { LivePlayer } from '../../../../../sim-core/run/live/player.ts';
import type { LiveView } from '../../../../../sim-core/run/live/view.ts';
import { isFaultEvent } from '../../../../../sim-core/trace/faults/event-kinds.ts';
import { computeSpans, type Spans } from '../../../../../sim-core/trace/spans.ts';
import { openTrace, type Trace } from '../../../../../sim-core/trace/trace.ts';
import { getDrops } from '../../../../model/trace-index/drops.ts';
import { getExecutions } from '../../../../model/trace-index/executions.ts';
import { getLaneValues } from '../../../../model/trace-index/lane-values.ts';
import { findLogPart, readServer } from '../../../../model/trace-index/logs/log-parts.ts';
import { findWaits } from '../../../../model/trace-index/waits.ts';
import { chooseNote } from '../paint-margins.ts';
import type { LiveScene } from '../scene.ts';
import { look } from './watch.ts';

interface Screen {
  readonly view: LiveView;
  readonly scene: LiveScene;
  /** The whole run up to the view's time. */
  readonly run: Trace;
  readonly spans: Spans;
  /** Converts an index in the timeline's window to one in the run. */
  readonly toRun: (event: number) => number;
}

/** Describes each disagreement. The view must be the player's latest. */
export function listDisagreements(player: LivePlayer): string[] {
  const { view } = player;
  const run = openTrace(player.trace);
  const toRun = (event: number): number => view.episode.indexes[event] ?? -1;
  const screen = { view, scene: look(player), run, spans: computeSpans(run), toRun };
  const counts = [checkQueues, checkDrops, checkTries, checkLosses, checkTallies, checkExecutions];
  return [...counts, checkCauses, checkLine, checkCaption].flatMap((check) => check(screen));
}

function readNumber(text: string | undefined, pattern: RegExp): number | null {
  const [, number] = pattern.exec(text?.replace('twice', '2 times') ?? '') ?? [];
  return number === undefined ? null : Number(number);
}

function findLaneAt({ plot }: LiveScene, y: number): number {
  const distance = (row: { readonly y: number }): number => Math.abs(row.y - y);
  return plot.rows.toSorted((a, b) => distance(a) - distance(b))[0]?.lane ?? -1;
}

function checkQueues({ scene, run, spans, view }: Screen): string[] {
  const waits = findWaits(openTrace({ ...run.data, ends: Infinity as Trace['ends'] }), spans);
  return scene.inbox.surplus.flatMap(({ text, x, y }) => {
    const own = waits.filter(({ event }) => run.lane(event) === findLaneAt(scene, y));
    const countAt = (at: number): number =>
      own.filter(({ from, until }) => from <= at && at < until).length;
    const end = scene.plot.at(x);
    const earlier = own.map(({ from }) => from).filter((at) => at <= end + view.at / 100);
    const isLast = x > (scene.plot.stop ?? 0) - 7 && countAt(view.at) > 0;
    const lengths = (isLast ? [view.at] : earlier).map(countAt);
    return lengths.includes(readNumber(text, /(\d+) queued/) ?? 0) ? [] : `${text}: ${lengths}`;
  });
}

function checkDrops({ scene, run, toRun }: Screen): string[] {
  return scene.drops.flatMap(({ label, events }) => {
    const shown = readNumber(label?.text, /(\d+) dropped/);
    const drops = getDrops(run).filter(
      ({ event }) => run.lane(event) === run.lane(toRun(events[0]!)),
    );
    const reasons = drops.filter(({ event }) => events.map(toRun).includes(event));
    const counts = reasons.map(({ why }) => drops.filter((one) => one.why === why).length);
    return shown === null || counts.includes(shown) ? [] : `${label?.text}: ${counts}`;
  });
}

function checkTries({ scene, run, spans, toRun }: Screen): string[] {
  return scene.bars.flatMap(({ label, operation }) => {
    const shown = readNumber(label?.text, /sent (\d+) times/);
    const begun = toRun(scene.figure.traceIndex.spans.operations[operation]!.begun);
    const { length } = spans.messages.filter(({ sent, copy }) => {
      const isOwn = run.lane(sent) === run.lane(begun) && copy === 0;
      return isOwn && run.requestNumber(sent) === run.requestNumber(begun);
    });
    return shown === null || shown === length ? [] : `${label?.text}: ${length}`;
  });
}

/** The count of a lost message includes its later tries. */
function checkLosses({ scene, run, spans, toRun }: Screen): string[] {
  return scene.arrows.flatMap(({ reason, sent: own }) => {
    const shown = readNumber(reason?.text, /lost (\d+) times/);
    const first = toRun(own);
    const { place, peer, type } = run.data;
    const { length } = spans.messages.filter(({ sent, why }) => {
      const isAlike = [place, peer, type].every((column) => column[sent] === column[first]);
      const hasContent = shown !== null && run.event(sent).text === run.event(first).text;
      return isAlike && hasContent && why === 'down' && sent >= first;
    });
    return shown === null || shown === length ? [] : `${reason?.text}: ${length}`;
  });
}

/** The last reply with a tally has the number of votes, or of logs with the entry, at its time. */
function checkTallies(screen: Screen): string[] {
  const { scene, run, spans, toRun } = screen;
  const { tallies } = scene.figure;
  const lasts = new Map([...tallies].map(([sent, texts]) => [texts, toRun(sent)]));
  return [...lasts].flatMap(([[text], sent]) => {
    const leader = run.peerLane(sent);
    const readAt = (lane: number) => readServer(findLogPart(run.stateAt(lane, sent)));
    const { term, matchIndex } = getFields(run.event(sent).data);
    const asked = findMessageBehind(screen, run.cause(sent)) ?? sent;
    const { voters } = readServer(findLogPart(run.stateAt(leader, asked))).configuration;
    const getTerm = (lane: number) => {
      const { log, firstIndex } = readAt(lane);
      const position = Number(matchIndex) - (firstIndex ?? 1);
      return position < 0 ? 'compacted' : getFields(log[position] ?? null)['term'];
    };
    const holds = (lane: number): boolean =>
      [getTerm(lane), getTerm(run.lane(sent))].includes('compacted')
        ? getTerm(lane) !== undefined
        : getTerm(lane) === getTerm(run.lane(sent));
    const hasVoted = (lane: number): boolean =>
      lane === leader ||
      spans.messages.some(({ sent: one, fate }) => {
        if (one > sent || run.lane(one) !== lane || run.peerLane(one) !== leader) return false;
        const reply = getFields(run.event(one).data);
        return fate === 'delivered' && reply['voteGranted'] === true && reply['term'] === term;
      });
    const { length } = run.nodes.filter(({ name }, lane) => {
      return voters.includes(name) && (matchIndex === undefined ? hasVoted(lane) : holds(lane));
    });
    return readNumber(text, /(\d+) of \d/) === length ? [] : `${text}: ${length}`;
  });
}

function checkExecutions({ scene, run, toRun }: Screen): string[] {
  return scene.executions.flatMap(({ event, nth, kind }) => {
    const real = getExecutions(run).find((one) => one.event === toRun(event));
    return kind === 'recalled' || real?.nth === nth ? [] : `${nth}×: ${real?.nth}`;
  });
}

function isInView({ scene: { plot } }: Screen, at: number): boolean {
  return plot.x(at) >= plot.area.left - 0.5 && plot.x(at) <= (plot.stop ?? 0) + 0.5;
}

/** Follows the causes on an event's node back to a message, unless a timer comes first. */
function findMessageBehind({ run }: Screen, from: number): number | null {
  for (let event = from; event >= 0 && run.kind(event) !== 'timerFired'; event = run.cause(event)) {
    // A script may time a fault by a message, which is not its cause.
    if (isFaultEvent(run.kind(event))) break;
    if (run.kind(event) === 'send') return event;
    if (run.kind(event) === 'deliver' && run.kind(run.cause(event)) === 'send')
      return run.cause(event);
    if (run.cause(event) >= 0 && run.lane(run.cause(event)) !== run.lane(event)) break;
  }
  return null;
}

function isDrawn({ scene, toRun }: Screen, sent: number): boolean {
  return scene.arrows.some((arrow) => toRun(arrow.sent) === sent);
}

function hasRows({ scene, run }: Screen, sent: number): boolean {
  const lanes = scene.plot.rows.map(({ lane }) => lane);
  return [run.lane(sent), run.peerLane(sent)].every((lane) => lanes.includes(lane));
}

/** The message behind a change is drawn, or the line on the screen names it. */
function checkCauses(screen: Screen): string[] {
  const { scene, run, spans, toRun } = screen;
  const { traceIndex, folded, sides } = scene.figure;
  const { trace, states } = traceIndex;
  const entries = [...trace.data.at.keys()].filter((event) => trace.type(event) === 'appended');
  const changes = [
    ...[...states, ...getLaneValues(traceIndex, null).stays].map(({ step }) => step),
    ...traceIndex.spans.operations.map(({ ended }) => ended),
    ...entries,
  ].filter((event) => event > 0 && sides.flat().includes(trace.lane(event)));
  const line = chooseNote(scene) ?? '';
  return changes.map(toRun).flatMap((event) => {
    const sent = isInView(screen, run.at(event)) ? findMessageBehind(screen, event) : null;
    if (sent === null || isDrawn(screen, sent)) return [];
    // A message that has waited since before the view is a tile of the queue.
    const arrival = spans.messages.find((span) => span.sent === sent)?.until ?? event;
    if (
      scene.plot.x(run.at(arrival)) < scene.plot.area.left ||
      run.lane(sent) === run.peerLane(sent)
    )
      return [];
    const name = hasRows(screen, sent)
      ? [...folded].find(([{ span }]) => toRun(span.sent) === sent)?.[1]
      : run.event(sent).node;
    // A line that is too long for the screen says so.
    const list = line.endsWith('and more.') ? scene.figure.notes[0] : line;
    const isNamed = name !== undefined && list?.replace(/.*Folded: /, '').includes(name);
    return isNamed ? [] : `${run.type(sent)} at ${run.at(sent)} causes a change: ${name}; ${line}`;
  });
}

/** Each message in view is drawn or has a name, and the remarks are true. */
function checkLine(screen: Screen): string[] {
  const { scene, run, spans, toRun } = screen;
  const { folded, notes, episode, sides } = scene.figure;
  const [line = ''] = notes;
  const named = [...folded].filter(([, name]) => line.includes(name));
  const sends = named.map(([{ span }]) => toRun(span.sent));
  const inView = spans.messages.filter(({ sent, until }) => {
    const isOver = until >= 0 && isInView(screen, run.at(until));
    return isOver && scene.plot.view.from <= run.at(sent) && run.at(sent) <= episode.until;
  });
  const missing = inView.filter(({ sent }) => {
    return hasRows(screen, sent) && !isDrawn(screen, sent) && !sends.includes(sent);
  });
  const turns = spans.intervals
    .filter(({ kind, lane }) => ['down', 'paused'].includes(kind) && sides.flat().includes(lane))
    .flatMap(({ from, until }) => (until < 0 ? from : [from, until]))
    .filter((event) => run.at(event) >= episode.from);
  const [, restarted = ''] = /(\S+) restarted earlier/.exec(line) ?? [];
  const hasRestarted = spans.intervals.some(({ kind, lane, until }) => {
    return kind === 'down' && until >= 0 && run.nodes[lane]?.name === restarted;
  });
  const isFalse =
    (line.includes('were earlier') && turns.length + scene.arrows.length > 0) ||
    (line.includes('No message was sent') && inView.length > 0) ||
    (restarted !== '' && !hasRestarted);
  return [
    ...missing.map(({ sent }) => `${run.type(sent)} at ${run.at(sent)} is not named`),
    ...(isFalse ? [line] : []),
  ];
}

function checkCaption(screen: Screen): string[] {
  const { view, scene, run } = screen;
  const { current, history } = view.narration;
  const { id, events = [], text } = current ?? {};
  // A caption that is told again keeps its first disc.
  const { mark } = history.find((one) => one.id === id) ?? {};
  if (chooseNote(scene)?.includes('too old to show')) return [];
  return [mark?.event ?? [], events].flat().flatMap((event) => {
    // The end of a finished run comes after its trace.
    if (event >= run.length) return [];
    if (!isInView(screen, run.at(event))) return `${run.kind(event)} is out of view: ${text}`;
    const sent = findMessageBehind(screen, event);
    const isMissing = sent !== null && hasRows(screen, sent) && !isDrawn(screen, sent);
    return isMissing ? `${run.type(sent)} is not drawn: ${text}` : [];
  });
}
