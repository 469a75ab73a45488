/**
 * Scenario: D joins A, B and C. B has one thread for SYNC, one for jobs, and a lock on its list.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { deadlock, resizeWaits } from '../../protocol/claims/lock-claims.ts';
import { ring, type RingOptions } from '../../protocol/index.ts';
import {
  ringStoppedForever,
  theResizeBegins,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { ThreadOptions } from '../../protocol/nodes/threaded.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, ThreadOptions>> = {
  'reads-again': { lock: 'RWLock', readsAgain: true },
  'reads-once': { lock: 'RWLock', readsAgain: false },
  'reentrant-reads': { lock: 'reentrant reads', readsAgain: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => build(variant, { ...D_JOINS, resize: within(300, 900) }),
  /** D joins a ring that contains only B. */
  minimalModel: (variant) => ({
    ...build(variant, {
      ...D_JOINS,
      jobs: 2,
      members: ['B'],
      to: ['B', 'D'],
      resize: within(0, 0),
      work: { B: within(4, 4), D: within(0, 0) },
    }),
    disabled: [],
    eager: ['Master>D', 'D>Master', 'B>Master', 'list/wakes', 'call B'],
  }),
};

function build(variant: string, options: RingOptions): Cluster {
  const threads = lookUp(VARIANTS, variant);
  return {
    nodes: ring({ ...options, cut: 'least', threaded: { B: threads } }),
    network: CONNECTIONS,
    script: [],
    claims: selectClaims(lesson, variant, [
      deadlock(),
      ringStoppedForever(),
      theResizeBegins(),
      theRingResumes(options.jobs),
    ]),
    measures: [resizeWaits()],
    ends: ms(6000),
  };
}
