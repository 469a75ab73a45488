/** The run without the user's edits. It shows what they have cost, and what they have not. */
import { getFields } from '../../../../base/text/fields.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import type { Lesson } from '../../../../lesson/lesson.ts';
import { isObservationIn } from '../../../../lesson/observation.ts';
import { isLeftOpen, type TraceEvent } from '../../../../trace/event.ts';
import type { Trace } from '../../../../trace/trace.ts';
import type { WatchedRun } from '../../../story/beat.ts';
import type { Call } from '../narrator.ts';

export interface Baseline {
  /** The `end` of each call that succeeds. */
  readonly successes: readonly TraceEvent[];
  /** The number of jobs that are run. */
  readonly jobs: number;
  /** True if the same call begins at the same time there, and never ends. */
  isLeftOpen(call: Call): boolean;
  /** True if such a message gets an answer there. */
  isAnswered(send: TraceEvent): boolean;
  /** True if the claim is violated there in the same way. */
  isShared(verdict: Verdict): boolean;
  /** False for an event that is only worth watching for, whose absence is no fault. */
  isRequired(verdict: Verdict): boolean;
}

/** @param run null if the lesson has no story, which would have needed the run */
export function readBaseline(run: WatchedRun | null, lesson: Lesson): Baseline {
  const begins = new Map<string, number>();
  const open = new Set<string>();
  const answered = new Set<string>();
  const successes: TraceEvent[] = [];
  const executed = new Set<string>();
  for (let index = 0; run && index < run.trace.length; index++) {
    const kind = run.trace.kind(index);
    if (kind === 'fact' && run.trace.type(index) === 'executed')
      executed.add(String(getFields(run.trace.event(index).data)['request']));
    if (kind !== 'begin' && kind !== 'end' && kind !== 'send') continue;
    const event = run.trace.event(index);
    const { node, peer, n, at, type, why } = event;
    if (kind === 'send') {
      const request = findReceived(run.trace, event);
      if (request?.peer === peer) answered.add(`${peer} ${node} ${request.type}`);
    } else if (kind === 'begin') begins.set(`${node} ${n}`, at);
    else if (isLeftOpen(event)) open.add(`${node} ${type} ${begins.get(`${node} ${n}`)}`);
    else if (why === 'ok') successes.push(event);
  }
  const findOwn = ({ claim }: Verdict) => run?.verdicts.find((one) => one.claim === claim);
  return {
    successes,
    jobs: [...executed].filter(isJob).length,
    isLeftOpen: ({ node, name, begin }) => open.has(`${node} ${name} ${begin.at}`),
    isAnswered: ({ node, peer, type }) => answered.has(`${node} ${peer} ${type}`),
    isShared: (verdict) => findOwn(verdict)?.sentence === verdict.sentence,
    isRequired({ claim }) {
      const isConflict = lesson.claims.some(({ name, conflict }) => name === claim && conflict);
      const isWatched = lesson.variants.some((variant) => isObservationIn(lesson, variant, claim));
      return !isConflict && !isWatched;
    },
  };
}

/** A client's request has an id such as `A#2`, and a job has a name. */
export function isJob(request: string): boolean {
  return !request.includes('#');
}

/** A periodic timer has a chain of causes as long as the run. */
const MAX_CAUSES = 40;

/** Returns the delivery that has led a node to send a message, also by way of its timers. */
function findReceived(trace: Trace, send: TraceEvent): TraceEvent | null {
  let event = send.cause;
  for (let depth = 0; event >= 0 && depth < MAX_CAUSES; depth++) {
    if (trace.kind(event) === 'deliver') return trace.event(event);
    event = trace.cause(event);
  }
  return null;
}
