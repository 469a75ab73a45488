/** Fault model of Flux and its key-value store. */
import { findFailedCall, findLateMessage } from '../../sim-core/lesson/evidence/events.ts';
import { anyOf, findNodeFault } from '../../sim-core/lesson/evidence/faulty-run.ts';
import { type Assumption, type FaultModel, OURS } from '../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES, TCP_DISCARDS_NOTHING } from '../shared/tcp-assumption.ts';
import { prose } from '../shared/vocabulary.ts';
import {
  findLateSubscription,
  findLostCommit,
  findMissedVersion,
  findRestartDuringPause,
  findUnnoticedLoss,
} from './evidence.ts';

const JSC_HEARS = ['states-missed', 'every-state-in-order', 'hears-the-end'];
const READER_HEARS = ['ends-with-the-new', 'looks-when-told', 'learns-the-last', 'is-answered'];

/** The variants in which the brokers carry a notification to the reader. */
const IN_BAND = [
  'kvs/out-of-band-trigger in-band',
  'kvs/out-of-band-trigger request',
  'kvs/out-of-order-lookups',
];

const STAYS_SUBSCRIBED: Assumption = {
  sentence: prose`A reader’s broker must stay connected: a broker that rejoins misses a version that
    arrives while it subscribes.`,
  source: 'flux-core, kvs.c: getroot_completion',
  neededFor: 'progress',
  faults: ['loss', 'restart'],
  links: ['rank*>rank*'],
  findEvidence: findMissedVersion,
  lesson: 'pubsub/slow-joiner',
};

export const FAULT_MODEL: FaultModel = {
  assumptions: [
    TCP_NEVER_DUPLICATES,
    { ...TCP_DISCARDS_NOTHING, neededFor: 'safety', lesson: 'kvs/lost-setroot' },
    {
      sentence: prose`The store assumes that rank0 keeps running: a restart loses every commit since
        the last checkpoint.`,
      source: 'flux_kvs_commit(3), FLUX_KVS_SYNC',
      neededFor: 'safety',
      faults: ['restart'],
      nodes: ['rank0'],
      findEvidence: findLostCommit,
      except: ['kvs/slow-handler', 'kvs/blocked-reactor', 'kvs/global-notification event'],
      lesson: 'store/reply-means-done',
    },
    {
      sentence: 'No process takes over from a crashed broker or client, so each must restart.',
      source: 'Flux RFC 3, Background',
      neededFor: 'progress',
      faults: ['crash'],
      lesson: 'kvs/broker-dies',
    },
    {
      sentence: prose`The handshake assumes that JSC stays connected: a new watch shows only the
        latest state.`,
      source: 'Flux RFC 9, Watch chaining',
      neededFor: 'safety',
      faults: ['loss', 'restart'],
      nodes: ['JSC'],
      claims: ['states-missed', 'every-state-in-order'],
      only: ['kvs/watch-chaining handshake'],
      lesson: 'kvs/replacement-updates',
    },
    {
      sentence: 'Events are not stored, so JSC must stay connected.',
      source: 'flux_event_publish(3)',
      neededFor: 'safety',
      faults: ['loss', 'restart'],
      nodes: ['JSC'],
      claims: JSC_HEARS,
      only: ['kvs/watch-chaining event-with-version'],
      lesson: 'kvs/notify-and-persist',
    },
    {
      sentence: 'Events are not stored, so JSC must subscribe before the first one.',
      source: 'flux_event_publish(3)',
      neededFor: 'safety',
      faults: ['delay', 'partition'],
      links: ['JSC>rank0'],
      messages: ['event.subscribe'],
      claims: JSC_HEARS,
      findEvidence: findLateSubscription(['event.publish']),
      only: ['kvs/watch-chaining event-with-version'],
      lesson: 'pubsub/slow-joiner',
    },
    {
      sentence: 'Events are not stored, so every broker must stay connected to hear one.',
      source: 'flux_event_publish(3)',
      neededFor: 'progress',
      faults: ['loss', 'restart'],
      nodes: ['rank*'],
      links: ['rank*>rank*'],
      claims: ['everybody-knows'],
      only: ['kvs/global-notification event'],
      lesson: 'kvs/notify-and-persist',
    },
    {
      sentence: 'A notifies B only once, so B must receive the notification and remember it.',
      source: OURS,
      neededFor: 'progress',
      faults: ['loss', 'restart'],
      nodes: ['A', 'B'],
      links: ['A>B'],
      claims: READER_HEARS,
      findEvidence: anyOf(findNodeFault('restart'), findLateMessage(Infinity)),
      only: ['kvs/stale-follower', 'kvs/out-of-band-trigger version-afterwards'],
      lesson: 'kvs/notify-and-persist',
    },
    {
      sentence: 'A notification is not repeated, so the reader must not restart before it reads.',
      source: 'flux_event_publish(3)',
      neededFor: 'progress',
      faults: ['restart'],
      nodes: ['B', 'watchman'],
      claims: READER_HEARS,
      only: IN_BAND,
      lesson: 'kvs/notify-and-persist',
    },
    {
      sentence: 'A notification is not stored, so the reader must be listening when it is sent.',
      source: 'flux_event_publish(3)',
      neededFor: 'progress',
      faults: ['delay', 'partition'],
      nodes: ['B', 'watchman'],
      messages: ['event.subscribe', 'service.add'],
      claims: READER_HEARS,
      findEvidence: findLateSubscription(['config.reload', 'door.moved']),
      only: IN_BAND,
      lesson: 'kvs/notify-and-persist',
    },
    {
      ...STAYS_SUBSCRIBED,
      neededFor: 'safety',
      nodes: ['rank2'],
      claims: ['acted-before-the-data', ...READER_HEARS],
      only: ['kvs/out-of-band-trigger in-band', 'kvs/out-of-band-trigger request'],
    },
    {
      ...STAYS_SUBSCRIBED,
      nodes: ['rank2'],
      claims: READER_HEARS,
      only: ['kvs/stale-follower wait-version', 'kvs/out-of-band-trigger version-afterwards'],
    },
    {
      ...STAYS_SUBSCRIBED,
      nodes: ['rank*'],
      claims: [
        'early-bird-never-knows',
        'everybody-knows',
        'hears-the-end',
        'knows-in-the-end',
        'late-joiner-never-knows',
        'learns-the-last',
        'reaches-the-end',
        'transition-missed',
      ],
      only: [
        'kvs/centralised-triggers',
        'kvs/global-notification watches',
        'kvs/notify-and-persist',
        'kvs/out-of-order-lookups',
        'kvs/watch-chaining handshake',
      ],
    },
    {
      sentence: prose`The clerk assumes that rank0 has applied its last commit before it restarts
        and reads the log.`,
      source: 'flux-core, KVS guide: consistency',
      neededFor: 'safety',
      faults: ['pause'],
      nodes: ['rank0'],
      claims: ['served-twice'],
      findEvidence: findRestartDuringPause,
      only: ['kvs/request-response'],
      lesson: 'rpc/executed-twice',
    },
    {
      sentence: prose`Only announcements are resent, and only after a later one arrives. The
        brokers’ connection must not break again.`,
      source: OURS,
      neededFor: 'progress',
      faults: ['loss'],
      links: ['rank*>rank*'],
      only: ['kvs/lost-setroot'],
      lesson: 'kvs/broker-dies',
    },
    {
      sentence: prose`A gap shows only at the next event, and this lesson has no heartbeat. The lost
        announcement must travel alone, before the logger’s last write.`,
      source: OURS,
      neededFor: 'progress',
      faults: ['delay', 'partition', 'pause', 'restart', 'loss', 'clock'],
      findEvidence: findUnnoticedLoss,
      only: ['kvs/lost-setroot'],
      links: ['admin>rank1', 'rank1>rank0', 'governor>rank1'],
      lesson: 'rpc/paranoid-pirate',
    },
    {
      sentence: prose`These clients do not retry a call that returns an error, so the brokers must
        stay connected.`,
      source: OURS,
      neededFor: 'progress',
      faults: ['loss', 'restart'],
      nodes: ['rank*'],
      links: ['rank*>rank*'],
      claims: ['both-answered'],
      findEvidence: findFailedCall,
      only: ['kvs/blocked-reactor'],
      lesson: 'kvs/broker-dies',
    },
  ],
  // Each of these claims is violated if a response or a notification has not arrived by the end.
  progressClaims: [
    'each-commit-name-answered-once',
    'early-bird-never-knows',
    'every-state-in-order',
    'history-inferred',
    'late-joiner-never-knows',
    'request-forgotten',
    'states-missed',
    'transition-missed',
    'unheard-by-watch',
    'unheard-by-watch-full',
    'unheard-by-watch-uniq',
    'value-never-seen',
    'watcher-never-told',
  ],
};
