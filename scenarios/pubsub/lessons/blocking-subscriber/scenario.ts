/**
 * Scenario: a subscriber that also has other work. The variants differ in which thread blocks, and
 * for how long.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { CommentedOptions } from '../../../../sim-core/run/live/captions/commentator.ts';
import { ListenerCommentator } from '../../live/listener.ts';
import { lastIsHeard } from '../../protocol/claims/claims.ts';
import { heartbeatNotSent, shutdownHangs } from '../../protocol/claims/health-claims.ts';
import { listener, monitor, publisher, type Listening } from '../../protocol/index.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, prose } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Listening>> = {
  'main-loop': { in: 'the main loop', timeout: null },
  thread: { in: 'a thread', ends: 'by a flag' },
  term: { in: 'a thread', ends: 'with the context' },
  poll: { in: 'the main loop', timeout: ms(50) },
};

export const scenario: Scenario = {
  lesson,
  question,
  build(variant, parameters) {
    const listening = lookUp(VARIANTS, variant);
    const handshake = { by: 'subscriptions' } as const;
    const news = parameters['news'] ?? 0;
    // With many messages, M sends the stop request shortly before the last one.
    const shift = ms(Math.max(1000, 100 * news - 120));
    const live: CommentedOptions = { comment: () => new ListenerCommentator(listening, news) };
    return {
      nodes: [
        publisher('P', { handshake, subscribers: 1, start: 0, news, gap: ms(100) }),
        listener('B', { publisher: 'P', monitor: 'M', listening, period: ms(100) }),
        monitor('M', {
          of: 'B',
          patience: ms(300),
          shift,
          grace: ms(500),
        }),
      ],
      network: reliableNetwork,
      script: [],
      claims: selectClaims(lesson, variant, [
        heartbeatNotSent('B'),
        shutdownHangs('B'),
        lastIsHeard(['B']),
      ]),
      // B would run forever if the stop request were lost.
      ends: shift + ms(3000),
      live,
    };
  },
  whyNoModel: prose`The claim depends on elapsed time: the subscriber must stop within the half
    second that its monitor allows.`,
};
