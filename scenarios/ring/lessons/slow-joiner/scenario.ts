/**
 * Scenario: D counts as a member before it has subscribed. The variants differ in how long the
 * Master waits for it.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { ring, type RingOptions } from '../../protocol/index.ts';
import {
  ringStoppedForever,
  theResizeBegins,
  theRingResumes,
} from '../../protocol/claims/progress-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { CONNECTIONS, D_JOINS } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Partial<RingOptions>>> = {
  sleep: {},
  handshake: { gathers: true },
};

const SUBSCRIPTION = { node: 'D', part: 'member', timer: 'subscribe', key: '', n: 0 };
const subscribeEarly = { do: 'hurry', at: ms(200), ...SUBSCRIPTION } as const;

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 5, change: subscribeEarly },
  build: (variant) =>
    build(variant, { ...D_JOINS, listens: { D: within(100, 600) }, resize: within(500, 500) }),
  /** D joins A and may subscribe at any moment. */
  minimalModel: (variant) => ({
    ...build(variant, {
      ...D_JOINS,
      jobs: 1,
      members: ['A'],
      to: ['A', 'D'],
      resize: within(0, 0),
      work: { A: within(0, 0), D: within(0, 0) },
      listens: { D: within(0, 0) },
    }),
    disabled: [],
    // A's actions and their timing do not affect D.
    eager: ['Master>A', 'A>Master:RESULT'],
  }),
};

function build(variant: string, options: RingOptions): Cluster {
  const config = lookUp(VARIANTS, variant);
  return {
    nodes: ring({ ...options, ...config }),
    network: CONNECTIONS,
    script: [],
    claims: selectClaims(lesson, variant, [
      ringStoppedForever(),
      theRingResumes(options.jobs),
      theResizeBegins(),
    ]),
    ends: ms(7000),
  };
}
