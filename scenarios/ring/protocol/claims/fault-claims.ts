/** Fault-tolerance claims: false suspicions, competing Masters and recorded results. */
import { formatEach } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime, type Instant } from '../../../../sim-core/base/time.ts';
import { violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { projectMap, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { Observer } from '../../../../sim-core/checkers/claims/observer.ts';
import {
  describeUnfinished,
  NOTHING_TO_MEASURE,
  type Measure,
} from '../../../../sim-core/checkers/claims/measure.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { StateMachine } from '../../../raft/protocol/index.ts';
import {
  FALSE_SUSPICIONS,
  SUBMITTED_ONCE_RUN_TWICE,
  LIVING_MEMBER_DROPPED,
  RESULT_RECORDED_TWICE,
  TIME_TO_DETECT,
  TWO_MASTERS,
} from './claim-words.ts';
import { jobName } from '../nodes/messages.ts';
import { observeResults } from './results.ts';

export function twoMasters(): Claim {
  return firstBreach(TWO_MASTERS, 'A Master took over alone or with its own term', () => {
    const acting = new Map<string, { readonly term: number; readonly event: number }>();
    return {
      eventKinds: ['leads', 'resigns', 'crash'],
      ignoresOtherEvents: true,
      state: () => projectMap(acting, ({ term }) => term),
      see(event) {
        // Ignore the Raft leaders of the record servers.
        if (event.kind !== 'crash' && event.part !== 'master') return null;
        if (event.kind === 'crash' || readFact(event, 'resigns')) acting.delete(event.node);
        const leads = readFact(event, 'leads');
        if (!leads) return null;
        const { term } = leads;
        // A Master may learn of its term late. The record rejects it if there is a higher one.
        const other = [...acting].find(([, one]) => term === one.term);
        acting.set(event.node, { term, event: event.index });
        if (!other) return 'fine';
        const sentence = `${other[0]} and ${event.node} both act as the Master.`;
        return violated(sentence, [other[1].event, event.index]);
      },
    };
  });
}

/** @param record the state machine that Raft replicates, or null for a single server */
export function resultRecordedTwice(record: StateMachine | null): Claim {
  return firstBreach(
    RESULT_RECORDED_TWICE,
    (times) => `${formatEach(times, 'result', 'the only one for its job')}.`,
    () => {
      const recorded = observeResults(record);
      const first = new Map<number, { readonly member: string; readonly event: number }>();
      return {
        eventKinds: recorded.eventKinds,
        ignoresOtherEvents: true,
        state: () => [recorded.state(), toKeySet(first)],
        see(event) {
          const result = recorded.see(event);
          if (!result) return null;
          const { job, member } = result;
          const known = first.get(job);
          if (!known) first.set(job, { member, event: event.index });
          if (!known) return 'fine';
          const one = `${known.member}’s result for ${jobName(job)} was recorded`;
          const sentence =
            known.member === member ? `${one} twice.` : `${one}, and then ${member}’s.`;
          return violated(sentence, [known.event, event.index]);
        },
      };
    },
  );
}

/**
 * Violated if a job that a client submitted once runs under two numbers. Matches by request id,
 * which a retry keeps.
 */
export function submittedOnceRunTwice(): Claim {
  return firstBreach(SUBMITTED_ONCE_RUN_TWICE, 'A client’s job was run under one number', () => {
    const requests = new Map<string, string>();
    const ran = new Map<string, { readonly job: string; readonly event: number }>();
    return {
      eventKinds: ['committed', 'executed'],
      ignoresOtherEvents: true,
      state: () => [requests, projectMap(ran, ({ job }) => job)],
      see(event) {
        const known = readFact(event, 'committed');
        if (known?.store === 'jobs') requests.set(known.key, String(known.value));
        const job = readFact(event, 'executed')?.request ?? '';
        const request = requests.get(job);
        if (request === undefined) return null;
        const other = ran.get(request);
        ran.set(request, { job, event: event.index });
        if (!other || other.job === job) return 'fine';
        const sentence = `${request} was run as ${other.job}, and again as ${job}.`;
        return violated(sentence, [other.event, event.index]);
      },
    };
  });
}

export function livingMemberDropped(): Claim {
  return firstBreach(LIVING_MEMBER_DROPPED, 'The Master dropped a member that had crashed', () => {
    const suspected = observeSuspicions();
    return {
      eventKinds: suspected.eventKinds,
      ignoresOtherEvents: true,
      state: suspected.state,
      see(event) {
        const suspicion = suspected.see(event);
        if (!suspicion) return null;
        if (!suspicion.lives) return 'fine';
        const { member, at } = suspicion;
        return violated(
          `The Master dropped ${member} at ${formatRoundedTime(at)}, but it was alive.`,
          [event.index],
        );
      },
    };
  });
}

/** Time from a crash until the Master first drops the member while it is down. */
export function timeToDetect(member: string): Measure {
  return {
    ...TIME_TO_DETECT,
    gauge() {
      let crashedAt: Instant | null = null;
      let isDropped = false;
      let result: number | string = NOTHING_TO_MEASURE;
      return {
        eventKinds: ['crash', 'restart', 'noticed'],
        see(event) {
          if (typeof result === 'number') return;
          if (event.kind === 'crash' && event.node === member) crashedAt = event.at;
          if (event.kind === 'restart' && event.node === member) {
            crashedAt = null;
            result = `${member} restarted first`;
          }
          if (readFact(event, 'noticed')?.value !== member) return;
          if (crashedAt === null) isDropped = true;
          else result = event.at - crashedAt;
        },
        value(end) {
          if (typeof result === 'number' || crashedAt === null) return result;
          if (isDropped) return `${member} was dropped before it crashed`;
          return describeUnfinished(end.at - crashedAt, end);
        },
      };
    },
  };
}

export function falseSuspicions(): Measure {
  return {
    ...FALSE_SUSPICIONS,
    gauge() {
      const suspected = observeSuspicions();
      let times = 0;
      return {
        eventKinds: suspected.eventKinds,
        see(event) {
          if (suspected.see(event)?.lives) times++;
        },
        value: () => times,
      };
    },
  };
}

/**
 * Returns an observer that reports each member that the Master drops, and whether that member is
 * alive.
 */
function observeSuspicions(): Observer<{
  readonly member: string;
  readonly at: Instant;
  readonly lives: boolean;
} | null> {
  const down = new Set<string>();
  return {
    eventKinds: ['crash', 'restart', 'noticed'],
    state: () => down,
    see(event) {
      if (event.kind === 'crash') down.add(event.node);
      if (event.kind === 'restart') down.delete(event.node);
      const noticed = readFact(event, 'noticed');
      if (noticed?.about !== 'silence') return null;
      const member = String(noticed.value);
      return { member, at: event.at, lives: !down.has(member) };
    },
  };
}
