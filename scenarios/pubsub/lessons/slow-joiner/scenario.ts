/**
 * Scenario: one publisher and two subscribers. The variants differ in what the publisher waits for.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { CommentedOptions } from '../../../../sim-core/run/live/captions/commentator.ts';
import { readStreamRows } from '../../live/rows.ts';
import { StreamCommentator } from '../../live/stream.ts';
import { LAST_IS_HEARD } from '../../protocol/claims/claim-words.ts';
import {
  firstMessagesMissed,
  lastIsHeard,
  nothingLeftOut,
  publishingBegins,
} from '../../protocol/claims/claims.ts';
import {
  publisher,
  subscriber,
  type Handshake,
  type SubscriberOptions,
} from '../../protocol/index.ts';
import { crash } from '../../../../sim-core/network/faults.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly reports: SubscriberOptions['reports'];
  readonly modelSize: Size;
}

interface Size {
  readonly subscribers: readonly string[];
  /** Each process starts within this time. With 0, all start at once. */
  readonly start: Micros;
  readonly news: number;
  readonly gap: Micros;
}

/** Just large enough for the race, including a subscriber that has to reconnect. */
const late: Size = { subscribers: ['A'], start: 1, news: 1, gap: 0 };

const VARIANTS: Readonly<Record<Handshake['by'], VariantConfig>> = {
  sleep: { reports: 'never', modelSize: late },
  requests: { reports: 'at once', modelSize: late },
  hello: { reports: 'when greeted', modelSize: { ...late, subscribers: ['A', 'B'], start: 0 } },
  subscriptions: { reports: 'never', modelSize: { ...late, subscribers: ['A', 'B'], news: 1 } },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(1), fault: crash('A') } },
  build: (variant, parameters) => ({
    ...buildCluster(variant, getHandshake(variant, parameters), {
      subscribers: ['A', 'B'],
      start: ms(parameters['start'] ?? 0),
      news: 10,
      gap: ms(30),
    }),
    // P would greet a crashed subscriber forever.
    ...(variant === 'hello' ? { ends: ms(3000) } : {}),
  }),
  minimalModel(variant) {
    const handshake = getHandshake(variant, { sleep: 1 });
    const { modelSize } = VARIANTS[handshake.by];
    const { claims, ...small } = buildCluster(variant, handshake, modelSize);
    return {
      ...small,
      // Omits `last-is-heard` if a subscriber can be late. That claim then holds only because time
      // passes, and model checking ignores time.
      claims:
        modelSize === late ? claims.filter(({ name }) => name !== LAST_IS_HEARD.name) : claims,
      disabled: [],
      // Messages from P to A cannot affect B, so they are delivered immediately.
      eager: handshake.by === 'hello' ? ['P>A'] : [],
      // P starts before a connection is retried, and hello is repeated only when necessary.
      whenIdle: ['news/reconnect', 'ready/reconnect', 'ready/rcvtimeo'],
    };
  },
};

function getHandshake(variant: string, parameters: Parameters): Handshake {
  switch (variant) {
    case 'sleep':
      return { by: 'sleep', sleep: ms(parameters['sleep'] ?? 0) };
    case 'requests':
    case 'hello':
    case 'subscriptions':
      return { by: variant };
    default:
      assert(false, `no configuration for variant ${variant}`);
  }
}

function buildCluster(
  variant: string,
  handshake: Handshake,
  { subscribers, ...size }: Size,
): Cluster {
  const { reports } = VARIANTS[handshake.by];
  const subscriberNodes = subscribers.map((name) =>
    subscriber(name, { publisher: 'P', reports, start: size.start, work: 0 }),
  );
  const moral = 'both subscriptions had reached P before it published the first';
  const stream = { subscribers, news: size.news, moral, forbidsGaps: true };
  const live: CommentedOptions = {
    comment: () => new StreamCommentator(stream),
    read: readStreamRows,
  };
  return {
    nodes: [
      ...subscriberNodes.slice(0, 1),
      publisher('P', { handshake, subscribers: subscribers.length, ...size }),
      ...subscriberNodes.slice(1),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      firstMessagesMissed(subscribers),
      nothingLeftOut(subscribers),
      publishingBegins(),
      lastIsHeard(subscribers),
    ]),
    live,
  };
}
