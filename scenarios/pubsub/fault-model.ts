/** Fault model of publish-subscribe over ZeroMQ. */
import { ms } from '../../sim-core/base/time.ts';
import { findEarlyEvent } from '../../sim-core/lesson/evidence/events.ts';
import { OURS, type FaultModel } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES, TCP_DISCARDS_NOTHING } from '../shared/tcp-assumption.ts';

const RELIABILITY = 'ZeroMQ guide, chapter 4, Designing Reliability';
const FLOW_CONTROL = 'ZeroMQ guide, chapter 7, Transferring Files';
const GAPS = ['slow-reader-has-gaps', 'fast-reader-has-gaps'];

export const FAULT_MODEL: FaultModel = {
  assumptions: [
    TCP_NEVER_DUPLICATES,
    {
      sentence: 'A publisher never resends a message, so its subscribers must stay connected.',
      source: RELIABILITY,
      neededFor: 'safety',
      claims: ['first-messages-missed', 'nothing-left-out', 'last-is-heard'],
      faults: ['loss', 'restart'],
      lesson: 'kvs/lost-setroot',
      only: ['pubsub/slow-joiner'],
    },
    { ...TCP_DISCARDS_NOTHING, claims: ['publishing-begins'], only: ['pubsub/slow-joiner'] },
    {
      sentence: 'P waits for both subscribers, so it assumes that neither stops for good.',
      source: 'ZeroMQ guide, chapter 2, Node Coordination',
      neededFor: 'progress',
      claims: ['publishing-begins'],
      faults: ['crash'],
      nodes: ['A', 'B'],
      lesson: 'ring/member-dies',
      only: ['pubsub/slow-joiner'],
    },
    {
      sentence: 'Subscribers never resend their credit, so P must not lose it in a restart.',
      source: FLOW_CONTROL,
      neededFor: 'progress',
      claims: GAPS,
      faults: ['restart'],
      nodes: ['P'],
      lesson: 'kvs/notify-and-persist',
      only: ['pubsub/slow-subscriber credit'],
    },
    {
      sentence: 'Only P has the undelivered messages, in memory, so P must keep running.',
      source: RELIABILITY,
      neededFor: 'progress',
      claims: [
        ...GAPS,
        'first-messages-missed',
        'last-is-heard',
        'publishing-begins',
        'all-is-published',
      ],
      faults: ['crash', 'restart'],
      nodes: ['P'],
      lesson: 'kvs/notify-and-persist',
    },
    {
      sentence: 'Flow control resends neither messages nor credit, so no connection may break.',
      source: FLOW_CONTROL,
      neededFor: 'progress',
      claims: GAPS,
      faults: ['loss'],
      lesson: 'kvs/lost-setroot',
      only: ['pubsub/slow-subscriber'],
    },
    {
      sentence: 'P never resends a message, so B must stay connected to P.',
      source: RELIABILITY,
      neededFor: 'progress',
      claims: ['last-is-heard'],
      faults: ['loss', 'restart'],
      nodes: ['B'],
      links: ['P>B', 'B>P'],
      lesson: 'kvs/lost-setroot',
      only: ['pubsub/blocking-subscriber'],
    },
    {
      sentence: 'M stops B at a fixed time, so P’s last message must have arrived by then.',
      source: OURS,
      neededFor: 'progress',
      claims: ['last-is-heard'],
      faults: ['delay', 'partition', 'pause', 'clock'],
      longerThan: ms(500),
      findEvidence: findEarlyEvent(
        { kind: 'send', type: 'stop' },
        { kind: 'end', node: 'B', type: 'receive', why: 'ok', nth: 3 },
        'M told B to stop before B had the last message',
      ),
      lesson: 'pubsub/slow-joiner',
      only: ['pubsub/blocking-subscriber'],
    },
    {
      sentence: 'M’s timeouts assume that neither B nor M is paused or has a faulty clock.',
      source: OURS,
      neededFor: 'safety',
      claims: ['heartbeat-not-sent', 'shutdown-hangs'],
      faults: ['pause', 'clock'],
      nodes: ['B', 'M'],
      lesson: 'ring/false-suspicion',
      only: ['pubsub/blocking-subscriber'],
    },
  ],
  // A message counts as missed if it has not arrived when the run ends.
  progressClaims: [...GAPS, 'first-messages-missed', 'shutdown-hangs'],
};
