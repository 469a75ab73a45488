/** Claims about whether clients get replies to their calls. The monitors read only operations. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { count, formatTimes } from '../../../sim-core/base/text/format.ts';
import { formatTime, formatRoundedTime, type Micros } from '../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  reportFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  projectMap,
  stateUntilDecided,
  toKeySet,
} from '../../../sim-core/checkers/claims/monitor-state.ts';
import { NEEDS_TIME } from '../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../sim-core/checkers/progress/eventually.ts';
import { isLeftOpen, type TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  ANOTHER_IS_SERVED,
  ANSWERED_OR_GIVEN_UP,
  CLIENT_GIVES_UP,
  GIVES_UP_AGAIN,
  SOME_ARE_ANSWERED,
  THREE_SENDS_AT_MOST,
  WAITS_FOREVER,
} from './claim-words.ts';

/**
 * The kernel's error for an operation whose client crashed. Such an operation counts as neither
 * completed nor abandoned.
 */
const CRASHED = 'crashed';

/** Events that can make a client's timeouts last longer than their nominal lengths. */
const STRETCHING_EVENTS: ReadonlySet<string> = new Set(['pause', 'clock', 'duplicate']);

/** Tracks the clients' open calls. A call whose client crashes is not counted. */
class Calls {
  readonly open = new Map<string, TraceEvent>();
  made = 0;
  /** The calls that their client's crash ended, which `made` leaves out. */
  crashed = 0;
  /** The verdict's sentence if no call counts. */
  noneText = 'There was no request.';

  /** If a client ends a call with this event, returns that call's begin event. */
  see(event: TraceEvent): TraceEvent | null {
    const call = `${event.node} ${event.n}`;
    if (event.kind === 'begin') {
      this.made++;
      this.open.set(call, event);
    }
    const begun = event.kind === 'end' ? this.open.get(call) : undefined;
    // A call that is still open at the end of a run is closed by the kernel, not by its client.
    if (begun === undefined || isLeftOpen(event)) return null;
    this.open.delete(call);
    if (getError(event) !== CRASHED) return begun;
    this.made--;
    this.crashed++;
    this.noneText = 'A crash ended every request.';
    return null;
  }

  state(): Json {
    return serializeState(toKeySet(this.open));
  }
}

function getError({ data }: TraceEvent): string {
  return (data as { readonly error?: string }).error ?? '';
}

/** True if the event ends a call because its client crashed. */
export function isEndedByCrash(event: TraceEvent): boolean {
  return event.kind === 'end' && getError(event) === CRASHED;
}

/**
 * Violated if a call is still open at the end of the run. Assumes that the run lasts long enough
 * for any reply to arrive.
 */
export function waitsForever(): Claim {
  return {
    ...WAITS_FOREVER,
    memory: { eventKinds: ['begin', 'end'], isAboutTheEnd: true },
    monitor() {
      const calls = new Calls();
      const crashes: number[] = [];
      let last = 0;
      return {
        eventKinds: ['begin', 'end', 'crash'],
        see(event) {
          calls.see(event);
          if (event.kind === 'crash') crashes.push(event.index);
          last = event.at;
        },
        state: () => calls.state(),
        verdict({ lastEventAt = last }) {
          const [waiting] = calls.open.values();
          if (!waiting) return holds(describeCompleted(calls), calls.made);
          const start = formatRoundedTime(waiting.at, lastEventAt);
          const since = `${waiting.node}’s call began at ${start}`;
          const end = formatRoundedTime(lastEventAt, waiting.at);
          const sentence = `${since} and is still open at ${end}.`;
          // The request may have been lost in a server crash.
          const laterCrashes = crashes.filter((crash) => crash > waiting.index).slice(0, 1);
          return violated(sentence, [waiting.index, ...laterCrashes], calls.made);
        },
      };
    },
  };
}

function describeCompleted({ made, noneText }: Calls): string {
  if (made === 0) return noneText;
  return `${count(made, 'request')} completed or abandoned, and none is still open.`;
}

/**
 * A call that is still open at the end of the run counts only if it has exceeded the limit. A
 * call that ends late counts only if nothing has stretched the timeouts. While the run goes on,
 * any open call leaves the claim undecided.
 * @param within the time limit for a call, in microseconds
 */
export function answeredOrGivenUp(within: Micros): Claim {
  return {
    ...ANSWERED_OR_GIVEN_UP,
    memory: NEEDS_TIME,
    monitor() {
      const calls = new Calls();
      let late: Judgement | null = null;
      let longest = 0;
      let isStretched = false;
      let last = 0;
      return {
        see(event) {
          isStretched ||= STRETCHING_EVENTS.has(event.kind);
          last = event.at;
          const begun = calls.see(event);
          if (!begun) return;
          const took = event.at - begun.at;
          longest = Math.max(longest, took);
          if (took <= within || isStretched) return;
          const limit = `more than the limit of ${formatTime(within)}`;
          const time = formatRoundedTime(took, within);
          const sentence = `${event.node}’s request took ${time}, ${limit}.`;
          late ??= violated(sentence, [begun.index, event.index]);
        },
        verdict(run) {
          if (late) return { ...late, premises: calls.made };
          const waiting = [...calls.open.values()].find(
            ({ at }) => run.isOpen || last - at > within,
          );
          if (waiting) {
            const sentence = `${waiting.node} is still waiting for a reply.`;
            return judgeMissingEvent(sentence, run, {
              witness: [waiting.index],
              premises: calls.made,
            });
          }
          const ended = calls.made - calls.open.size;
          if (ended === 0) return holds('No request has completed or been abandoned yet.', 0);
          const wait = calls.open.size === 0 ? 'wait for a reply' : 'wait that has ended';
          return holds(`The longest ${wait} was ${formatRoundedTime(longest)}.`, ended);
        },
      };
    },
  };
}

export function clientGivesUp(): Claim {
  return {
    ...CLIENT_GIVES_UP,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const calls = new Calls();
      const lost: TraceEvent[] = [];
      return {
        see(event) {
          if (!calls.see(event) || event.why !== 'info') return;
          lost.push(event);
          onBreach?.(violated(`${event.node} abandoned its request.`, [event.index]));
        },
        state: () => (lost.length > 0 ? 'violated' : calls.state()),
        verdict() {
          const [first] = lost;
          if (first) {
            const portion = describeFraction(lost.length, calls);
            const by = lost.length === 1 ? `by ${first.node}` : `the first by ${first.node}`;
            const sentence = `${portion} abandoned, ${by}.`;
            return violated(sentence, [first.index], calls.made);
          }
          const sentence = calls.made === 0 ? calls.noneText : 'No request was abandoned.';
          return holds(sentence, calls.made);
        },
      };
    },
  };
}

export function anotherIsServed(client: NodeId): Claim {
  return getsReply(ANOTHER_IS_SERVED, client);
}

/**
 * Holds if the client gets a reply. Holds vacuously if the client makes no request, or crashes
 * before the reply arrives.
 */
export function getsReply(words: ClaimInfo, client: NodeId): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const calls = new Calls();
      let pending: number[] = [];
      let success: Judgement | null = null;
      return {
        see(event) {
          const begun = calls.see(event);
          if (event.node !== client) return;
          if (event.kind === 'begin') pending = [event.index];
          if (isEndedByCrash(event)) pending = [];
          if (!begun || event.why !== 'ok') return;
          success ??= holds(`${client} got a reply.`, 1, [begun.index, event.index]);
        },
        state: () => stateUntilDecided(success, [calls, pending.length > 0]),
        verdict(run) {
          if (success) return success;
          if (pending.length === 0) return holds(`${client} made no request, or crashed.`, 0);
          return judgeMissingEvent(`${client} got no reply.`, run, { witness: pending });
        },
      };
    },
  };
}

/** Violated if a client abandons two consecutive calls. */
export function givesUpAgain(): Claim {
  return {
    ...GIVES_UP_AGAIN,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const calls = new Calls();
      const last = new Map<NodeId, TraceEvent>();
      let again: Judgement | null = null;
      return {
        see(event) {
          if (calls.see(event) === null) return;
          const before = last.get(event.node);
          if (event.why === 'info' && before?.why === 'info') {
            const found = violated(`${event.node} gave up twice in a row.`, [
              before.index,
              event.index,
            ]);
            again = keepFirst(again, found, onBreach);
          }
          last.set(event.node, event);
        },
        state: () =>
          again
            ? 'violated'
            : serializeState([calls, projectMap(last, ({ why }) => why === 'info' || undefined)]),
        verdict() {
          if (again) return { ...again, premises: calls.made };
          return holds('No client gave up twice in a row.', calls.made);
        },
      };
    },
  };
}

/** Example: "2 of 6 requests were". */
function describeFraction(portion: number, { made, crashed }: Calls): string {
  const all = made + crashed;
  if (all === 1) return portion === 1 ? 'The request was' : 'The request was not';
  return `${portion} of ${all} requests ${portion === 1 ? 'was' : 'were'}`;
}

export function someAreAnswered(): Claim {
  return {
    ...SOME_ARE_ANSWERED,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const calls = new Calls();
      const served: number[] = [];
      return {
        eventKinds: ['begin', 'end'],
        see(event) {
          if (calls.see(event) && event.why === 'ok') served.push(event.index);
        },
        state: () =>
          served.length > 0 ? 'holds' : serializeState([calls, calls.made > calls.open.size]),
        verdict(run) {
          if (calls.made === 0) return holds(calls.noneText, 0);
          const sentence = `${describeFraction(served.length, calls)} answered in time.`;
          return served.length > 0
            ? holds(sentence, calls.made, served.slice(-1))
            : judgeMissingEvent(sentence, run);
        },
      };
    },
  };
}

/**
 * Violated if a client sends one request more than `limit` times. Counts the client's calls to its
 * socket, and not copies that the network duplicates or other nodes forward.
 */
export function threeSendsAtMost(limit = 3): Claim {
  return {
    ...THREE_SENDS_AT_MOST,
    memory: { eventKinds: ['begin', 'call'] },
    monitor(onBreach) {
      const sends = new Map<string, number[]>();
      const clients = new Map<string, NodeId>();
      return {
        see({ kind, type, data, index, node, request }) {
          if (kind === 'begin') clients.set(request, node);
          if (kind !== 'call' || type !== 'send') return;
          const { about = '' } = data as { readonly about?: string };
          if (clients.get(about) === node) sends.set(about, [...(sends.get(about) ?? []), index]);
        },
        state: () => serializeState([clients, projectMap(sends, ({ length }) => length)]),
        verdict() {
          const all = [...sends];
          const first = reportFirst(
            all.filter(([, sent]) => sent.length > limit),
            onBreach,
            ([request, sent]) => violated(`${request} was sent ${sent.length} times.`, sent),
            ([request]) => request,
          );
          if (first) return first;
          const longest = Math.max(0, ...all.map(([, sent]) => sent.length));
          if (longest === 0) return holds('No request was sent.', 0);
          return holds(`No request was sent more than ${formatTimes(longest)}.`, all.length);
        },
      };
    },
  };
}
