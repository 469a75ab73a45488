/**
 * Scenario: a publisher, a fast subscriber and a slow one. The variants differ in how they handle a
 * full queue.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { CommentedOptions } from '../../../../sim-core/run/live/captions/commentator.ts';
import { readStreamRows } from '../../live/rows.ts';
import { StreamCommentator } from '../../live/stream.ts';
import { publisher, subscriber, type Handshake } from '../../protocol/index.ts';
import {
  FAST_READER_HAS_GAPS,
  SLOW_READER_HAS_GAPS,
} from '../../protocol/claims/queue-claim-words.ts';
import {
  allIsPublished,
  allWaitForTheSlowest,
  hasGaps,
  longestQueue,
  publishingTook,
} from '../../protocol/claims/queue-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

type FlowControl = 'drops' | 'blocks' | 'on credit';

const VARIANTS: Readonly<Record<string, FlowControl>> = {
  drop: 'drops',
  burst: 'drops',
  block: 'blocks',
  credit: 'on credit',
};

const NEWS = 20;

const BOTH = ['A', 'B'];

/** A's processing time per number. */
const FAST = ms(1);

interface Size {
  readonly subscribers: readonly string[];
  /** Time between two numbers. */
  readonly gap: Micros;
  readonly news: number;
  /** High-water mark at both ends of each queue. 0 means no limit. */
  readonly mark: number;
  readonly work: Micros;
}

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) =>
    buildCluster(variant, {
      subscribers: BOTH,
      news: NEWS,
      gap: variant === 'burst' ? 0 : ms(10),
      mark: parameters['mark'] ?? 0,
      work: ms(parameters['work'] ?? 0),
    }),
  // Publishes one more number than the queue holds, all at once, so the queue overflows without any
  // time passing.
  minimalModel: (variant) => ({
    ...buildCluster(variant, {
      subscribers: variant === 'drop' ? ['B'] : BOTH,
      news: variant === 'credit' ? 2 : 3,
      gap: 0,
      mark: 1,
      work: 0,
    }),
    disabled: [],
    eager: BOTH.map((name) => `P>${name}`),
  }),
};

function buildCluster(variant: string, { subscribers, news, gap, mark, work }: Size): Cluster {
  const flowControl = lookUp(VARIANTS, variant);
  const onCredit = flowControl === 'on credit';
  const queue = onCredit ? {} : { sndhwm: mark, rcvhwm: mark };
  const common = { publisher: 'P', reports: 'never', start: 0, socket: queue } as const;
  // Without a limit, the credit covers all messages.
  const credit = onCredit ? mark || news : 0;
  const handshake: Handshake = onCredit ? { by: 'sleep', sleep: 0 } : { by: 'subscriptions' };
  const publisherNode = publisher('P', {
    handshake,
    subscribers: subscribers.length,
    start: 0,
    news,
    gap,
    onCredit,
    socket: { ...queue, nodrop: flowControl === 'blocks' },
  });
  const [b, a] = subscribers
    .map((name) =>
      subscriber(name, { ...common, credit, work: name === 'A' ? Math.min(FAST, work) : work }),
    )
    .toReversed();
  const moral = onCredit ? 'P kept each message until they asked for it' : '';
  const stream = { subscribers, news, moral, isOnCredit: onCredit, isBurst: gap === 0 };
  const live: CommentedOptions = {
    comment: () => new StreamCommentator(stream),
    read: readStreamRows,
  };
  return {
    nodes: [a, publisherNode, b].filter((node) => node !== undefined),
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      hasGaps(SLOW_READER_HAS_GAPS, 'B'),
      hasGaps(FAST_READER_HAS_GAPS, 'A'),
      allWaitForTheSlowest(),
      allIsPublished(news),
    ]),
    measures: [publishingTook(news), longestQueue(subscribers, onCredit)],
    live,
  };
}
