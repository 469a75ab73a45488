/**
 * Safety claims of a resize. The Master reports what it believes at each phase change, and the
 * members report what they do. Each claim compares the two.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { ActiveMembers, judgeLateWork, WORK_EVENTS } from './active-members.ts';
import {
  RESUMED_MEETS_UNSYNCHRONISED,
  STOPPED_BEFORE_PHASE_2,
  SYNC_TO_BELOW_DONE,
  TWO_MEMBER_LISTS_AT_WORK,
} from './claim-words.ts';
import { isBelief, MasterTerms } from './beliefs.ts';
import { RING_STOPPED, jobNumber } from '../nodes/messages.ts';

export function stoppedBeforePhase2(): Claim {
  return firstBreach(STOPPED_BEFORE_PHASE_2, 'Phase 2 started while no member was working', () => {
    const active = new ActiveMembers();
    const masters = new MasterTerms();
    return {
      eventKinds: [...WORK_EVENTS, 'believes', 'leads'],
      ignoresOtherEvents: true,
      state: () => [active, masters],
      see(event) {
        const started = active.see(event);
        masters.see(event);
        if (started) return judgeLateWork(event, started, 'the Master had started phase 2');
        if (masters.isReplaced(event.node)) return null;
        if (!isBelief(event, 'the ring', 'has stopped')) return null;
        const [working] = active.overtake(event);
        if (!working) return 'fine';
        const sentence = `The Master started phase 2 while ${working[0]} was still working.`;
        return violated(sentence, [working[1].event, event.index]);
      },
    };
  });
}

export function resumedMeetsUnsynchronised(): Claim {
  return firstBreach(
    RESUMED_MEETS_UNSYNCHRONISED,
    'The Master resumed the ring after all members were synchronised',
    () => {
      /** Stopped members that have not yet reported being synchronised, with their stop event. */
      const behind = new Map<NodeId, number>();
      /** The members that the Master has not dropped. The original Master names none. */
      let participants: readonly Json[] | undefined;
      const masters = new MasterTerms();
      return {
        eventKinds: ['believes', 'crash', 'leads'],
        ignoresOtherEvents: true,
        state: () => [toKeySet(behind), participants ?? null, masters],
        see(event) {
          masters.see(event);
          if (masters.isReplaced(event.node)) return null;
          const { about, value } = readFact(event, 'believes') ?? {};
          if (about === 'the participant list' && Array.isArray(value)) participants = value;
          if (isBelief(event, 'the ring', RING_STOPPED)) behind.set(event.node, event.index);
          if (event.kind === 'crash') {
            behind.delete(event.node);
            participants = participants?.filter((member) => member !== event.node);
          }
          if (isBelief(event, 'sync_to')) behind.delete(event.node);
          if (!isBelief(event, 'the ring', 'is synchronised')) return null;
          const late = [...behind].find(([member]) => participants?.includes(member) ?? true);
          if (!late) return 'fine';
          const sentence = `The Master resumed the ring before ${late[0]} was synchronised.`;
          return violated(sentence, [late[1], event.index]);
        },
      };
    },
  );
}

const OTHER_LIST_IN_USE = 'another member had started with a different list';

function describeSameList(times: number): string {
  return `Members started work ${formatTimes(times)}, and no two lists were in use together.`;
}

export function twoMemberListsAtWork(): Claim {
  return firstBreach(TWO_MEMBER_LISTS_AT_WORK, describeSameList, () => {
    const active = new ActiveMembers();
    return {
      eventKinds: WORK_EVENTS,
      ignoresOtherEvents: true,
      state: () => active,
      see(event) {
        const started = active.see(event);
        const withoutConflict = readFact(event, 'holds') ? 'fine' : null;
        if (!started) return withoutConflict;
        if (started.overtakenBy !== null) return judgeLateWork(event, started, OTHER_LIST_IN_USE);
        const [other] = active.overtake(event, started.list);
        if (!other) return withoutConflict;
        const [node, { list, event: since }] = other;
        const lists = `${event.node} uses the list ${started.list}, but ${node} uses ${list}`;
        // Each member that takes up one of these lists shows the same disagreement.
        const identity = [started.list, list].sort().join();
        return { ...violated(`${lists}.`, [since, event.index]), identity };
      },
    };
  });
}

export function syncToBelowDone(): Claim {
  return firstBreach(SYNC_TO_BELOW_DONE, 'The new list covered only jobs that had not run', () => {
    /** The latest cut of each Master. A member's cut may be that of an abandoned round. */
    const cuts = new Map<NodeId, number>();
    const masters = new MasterTerms();
    let last = { job: 0, node: '', event: -1 };
    return {
      eventKinds: ['executed', 'believes', 'leads'],
      ignoresOtherEvents: true,
      state: () => [cuts, last.job, masters],
      see(event) {
        const job = jobNumber(readFact(event, 'executed')?.request);
        if (last.job < job) last = { job, node: event.node, event: event.index };
        masters.see(event);
        if (event.part !== 'master' || masters.isReplaced(event.node)) return null;
        const believes = readFact(event, 'believes');
        if (believes?.about === 'sync_to') cuts.set(event.node, Number(believes.value));
        if (!isBelief(event, 'the ring', 'is synchronised')) return null;
        const cut = cuts.get(event.node) ?? 0;
        if (last.job <= cut) return 'fine';
        const done = `${last.node} has already run job ${last.job}`;
        const sentence = `The new list applies after job ${cut}, but ${done}.`;
        return violated(sentence, [last.event, event.index]);
      },
    };
  });
}
