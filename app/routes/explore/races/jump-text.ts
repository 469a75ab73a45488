/** Descriptions of the random choices at which the probability jumps. */
import type { Jump, ProbabilityCurve } from '../../../../sim-core/reports/sample.ts';
import type { DisplayEvent } from '../../../../sim-core/trace/trace.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { describeEvent } from '../../../model/text/sentences.ts';
import type { DisplayVerdict } from '../../../model/text/tone.ts';
import { formatPercent } from '../percent.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import { nameMessage } from '../../../../sim-core/trace/words/messages.ts';

type Run = Pick<OpenRun, 'trace' | 'spans'>;

export function formatCurveTitle(
  verdict: DisplayVerdict,
  chances: ProbabilityCurve | null,
): string {
  if (chances?.isExercised === false) return 'Not exercised in these runs';
  if (!verdict.isObservation) return 'Probability of a violation from this point';
  return (
    `Probability that it ${verdict.kind === 'never' ? 'happens' : 'does not happen'}, from this ` +
    'point'
  );
}

/** A change of the probability: a jump at one event, or with null the drift between two jumps. */
export interface CurveChange extends Pick<Jump, 'from' | 'to'> {
  readonly jump: Jump | null;
}

/** Returns changes that lead from the curve's first value to its last, each from the one before. */
export function listChanges({ points, jumps }: Pick<ProbabilityCurve, 'points' | 'jumps'>) {
  const changes: CurveChange[] = [];
  const driftTo = (to: number): void => {
    const from = changes.at(-1)?.to ?? points[0]?.chance ?? to;
    if (formatPercent(from) !== formatPercent(to)) changes.push({ from, to, jump: null });
  };
  for (const jump of jumps) {
    driftTo(jump.from);
    changes.push({ from: jump.from, to: jump.to, jump });
  }
  if (jumps.length > 0) driftTo(points.at(-1)?.chance ?? 0);
  return changes;
}

/** "S1 sent vote to S2, and it was in flight for 7.3 ms." */
export function describeJump(run: Run, { event, drawn }: Jump): string {
  const traceEvent = run.trace.event(event);
  const sentence =
    traceEvent.kind === 'send' ? describeSend(run, traceEvent) : describeEvent(run.trace, event);
  const hidden = new Set(drawn.flatMap((domain) => describeHiddenChoice(traceEvent, domain) ?? []));
  return [`${sentence}.`, ...hidden].join(' ');
}

/** Returns a short label for the curve: "S1 sends vote". */
export function formatJumpLabel({ trace }: Run, { event, drawn }: Jump): string {
  if (drawn.includes('when')) return 'a possible fault';
  if (drawn.includes('fault')) return 'the faults are chosen';
  if (drawn.includes('crash point')) return 'a possible crash';
  const traceEvent = trace.event(event);
  if (drawn.includes('choice')) return `${traceEvent.node} chooses`;
  if (traceEvent.kind === 'send')
    return `${traceEvent.node} sends ${traceEvent.said?.type || traceEvent.type}`;
  if (traceEvent.kind === 'lose') return `${traceEvent.said?.type || traceEvent.type} is lost`;
  if (traceEvent.kind === 'deliver')
    return `${traceEvent.node} receives ${traceEvent.said?.type || traceEvent.type}`;
  return traceEvent.kind === 'timerSet'
    ? `${traceEvent.node} sets a timer`
    : describeEvent(trace, event);
}

function describeSend({ trace, spans }: Run, event: DisplayEvent): string {
  const sent = `${event.node} sent ${nameMessage(trace, event)} to ${event.peer}`;
  const span = spans.messages.find(({ from }) => from === event.index);
  if (!span || span.until < 0) return sent;
  return `${sent}, and it was in flight for ${formatRoundedTime(trace.at(span.until) - event.at)}`;
}

/** Describes a random choice that the event's sentence does not mention. */
function describeHiddenChoice({ kind }: DisplayEvent, domain: string): string | undefined {
  if (domain === 'loss') return kind === 'deliver' ? 'It could have been lost.' : undefined;
  return HIDDEN_CHOICES.get(domain);
}

const HIDDEN_CHOICES: ReadonlyMap<string, string> = new Map([
  ['duplication', 'A random choice here decided whether it is duplicated.'],
  ['luck', 'The node drew a random number.'],
  ['random', 'The node drew a random number.'],
  ['choice', 'The node made a random choice.'],
  ['fault', 'The run’s faults and clock offsets were chosen at random here.'],
  ['crash point', 'A random choice here decided whether the node crashes in the middle of a step.'],
  ['tie', 'Simultaneous events were ordered at random.'],
  ['when', 'A random choice here decided whether a fault is injected.'],
  ['swarm', 'The upcoming faults were chosen at random here.'],
  ['wall', 'The partition was chosen at random here.'],
  ['torn', 'A random choice here decided which writes survive on disk.'],
  ['sync', 'The duration was chosen at random here.'],
  ['service', 'The duration was chosen at random here.'],
  ['connect', 'The time to reconnect was chosen at random here.'],
]);
