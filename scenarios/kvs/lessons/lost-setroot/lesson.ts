/**
 * Lesson: a broker (rank) misses a root update (`setroot`). The next update repairs the rank, but
 * does not notify its clients.
 */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  RANKS_CATCH_UP,
  WATCHER_NEVER_NOTIFIED,
} from '../../protocol/claims/words/gap-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds, VERSION_HELD } from '../instance.ts';
import { labelCommits, showBelieved } from '../labels.ts';
import { believes } from '../patterns.ts';

const alwaysHold = { ...contractHolds, 'ranks-catch-up': holds };

const eventLost = { kind: 'lose', type: 'kvs.namespace-primary-setroot' } as const;

const lost: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'committed', data: { key: 'power.limit' } },
    text: prose`The limit is now 200, and rank0’s announcement of the new version lists the changed
      key and the admin’s commit.`,
    label: 'The limit is now 200',
  },
  {
    when: eventLost,
    text: prose`The connection breaks briefly and the announcement is lost, but rank0 expects no ack
      and does not notice.`,
    label: 'Its announcement is lost',
    looksBeyond: true,
  },
];

const otherwise = 'The announcement arrived this time, so there was no gap.';

export const lesson: Lesson = {
  id: 'kvs/lost-setroot',
  title: 'What if an update event is lost?',
  concept: 'Gap detection',
  alsoCalled: ['lost event', 'missed notification', 'sequence gap', 'A lost setroot (hypothesis)'],
  theme: 'notification',
  level: 'advanced',
  setting: prose`rank0 announces each version of a key-value store to rank1, listing only the keys
    and commits that are new in it. At rank1, the admin sets a limit and the governor watches it;
    the logger writes other keys.`,
  explanation: prose`A later snapshot repairs the state, but not the side effects of a lost
    message: its notifications and acks are never repeated. Sequence numbers reveal the gap, which
    helps only if the receiver acts on it.`,
  reading: {
    title: 'ZeroMQ Guide, Advanced Pub-Sub Patterns',
    url: 'https://github.com/booksbyus/zguide/blob/f222f903b33a9b79269778bc14a55beef3b736ee/site/content/docs/chapter5.md',
  },
  fix: {
    variant: 'resend',
    text: prose`rank1 now acts on the gap in the sequence numbers: it sets the next announcement
      aside and asks for the missing one. That announcement lists the limit and the commit, so
      both clients hear, only later.`,
  },
  question:
    'A replica misses the event for one version, but the next version includes the same changes. Does that repair everything?',
  source: { document: 'flux-core', where: 'kvs.c and kvs-watch.c; flux_event_publish(3)' },
  text: [
    prose`Every change to the KVS creates a new version, which rank 0 announces to the other brokers
      with an event, the *setroot*. Every version is a complete snapshot, so a rank that misses one
      catches up with the next. A lost event therefore looks harmless.`,
    prose`**But the event does two more things.** It lists the changed keys, which wakes the
      watchers. It also lists its commits, which triggers the responses to their clients. The next
      event repeats neither list. Here an admin changes a power limit that a governor watches. The
      governor keeps the old limit and the admin waits forever, although their broker (rank 1) is up
      to date.`,
    prose`Checking every version (\`WATCH_FULL\`) helps the governor a little later, but not the
      admin. Requesting the missing event helps both. Events are numbered, so a rank can detect the
      gap, but Flux only logs the gap. A gap shows only when a later event arrives.`,
  ],
  footnote: prose`This failure is a hypothesis. It follows from the code, and no such case has been
    reported. A broken connection is usually noticed, and the lower broker restarts with its whole
    subtree. Here the connection is restored before either side sends anything, so neither notices.
    The manual leaves requests for missed events as future work, so this implementation is ours.`,
  advice: prose`Events are not acknowledged. If you cannot afford to miss one, check the sequence
    numbers and request what is missing.`,
  challenge: prose`Make the next version come much later. What does that change for the governor in
    each of the three variants?`,
  goal: {
    variant: 'log-only',
    by: { next: [500, 1000] },
    shows: [{ violated: 'watcher-never-told' }],
    why: prose`In all three variants, the governor has the old limit until the next version arrives.
      In the variant *gap only logged*, the governor keeps the old limit even then.`,
  },
  seed: 4,
  parameters: [
    { name: 'next', title: 'Next version after', unit: 'ms', least: 60, most: 1000, usual: 80 },
  ],
  picture: {
    lanes: { clients: 'writer', governor: 'watcher' },
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs.namespace-primary-setroot',
      'kvs.commit response',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
      'event.resend',
    ],
    holds: [VERSION_HELD, showBelieved('limit', 'power.limit', ['governor'])],
    labels: {
      messages: labelCommits([
        '{key=power.limit}commit {key}={value}',
        '{key=power.limit}limit={value}',
        '{value=all well}commit {key}',
      ]),
    },
  },
  claims: [WATCHER_NEVER_NOTIFIED, RANKS_CATCH_UP, ...CONTRACT],
  variants: [
    {
      id: 'log-only',
      title: 'gap only logged',
      kind: 'buggy',
      rule: prose`rank1 acks a commit or notifies a watcher only when an announcement lists that
        commit or key, and never asks for a missed announcement.`,
      ends: 'both wait',
      expect: {
        ...alwaysHold,
        'watcher-never-told': sometimes(36),
        'each-commit-name-answered-once': sometimes(36),
      },
      story: [
        ...lost,
        {
          when: { kind: 'note', node: 'rank1' },
          text: prose`rank1 only logs the gap in the sequence numbers, and adopts the next version,
            which has the correct limit.`,
          label: 'Catches up, tells no client',
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'info' },
          text: prose`The limit was changed, but the admin never gets a response, and the governor
            is never notified and keeps using 300.`,
          soFar: prose`The limit was changed, but the admin has no response, and the governor still
            uses 300.`,
          label: 'No ack; governor keeps 300',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'ok' },
          text: prose`The announcement has reached rank1 and lists the admin’s commit, so the
            admin gets its ack.`,
          label: 'The admin gets its ack',
        },
        {
          when: believes('governor', { value: '200' }),
          text: 'The governor is notified of the new limit.',
          label: 'The governor learns 200',
        },
      ],
      otherwise,
    },
    {
      id: 'full-watch',
      title: 'watcher checks every version',
      kind: 'tempting',
      rule: prose`rank1 checks the governor’s key in every version, but acks a commit only when an
        announcement lists it, and never asks for a missed one.`,
      ends: 'the admin waits',
      expect: {
        ...alwaysHold,
        'watcher-never-told': holds,
        'each-commit-name-answered-once': sometimes(36),
      },
      story: [
        ...lost,
        {
          when: {
            kind: 'fact',
            node: 'governor',
            type: 'believes',
            data: { value: '200' },
            after: eventLost,
          },
          text: prose`rank1 checks the governor’s key in every version, whichever keys are
            announced, so the governor gets the new limit with the next version.`,
          label: 'The governor finds 200',
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'info' },
          text: prose`Checking every version helps only the governor, and the admin still waits for
            an announcement that names its commit.`,
          label: 'The admin gets no ack',
          looksBeyond: true,
        },
      ],
      otherwise,
    },
    {
      id: 'resend',
      title: 'retransmission on request',
      kind: 'fixed',
      rule: prose`When an announcement’s sequence number shows a gap, rank1 asks for the missing
        one and handles both in order.`,
      ends: 'late but complete',
      expect: {
        ...alwaysHold,
        'watcher-never-told': holds,
      },
      story: [
        {
          when: eventLost,
          text: prose`The limit is now 200 and its announcement is lost, but rank0 expects no ack
            and does not notice.`,
          label: 'The announcement is lost',
          looksBeyond: true,
        },
        {
          when: { kind: 'send', type: 'event.resend' },
          text: prose`rank1 sees a gap in the sequence numbers, so it sets the next announcement
            aside and requests the missing one.`,
          label: 'rank1 notices the gap',
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'ok', after: eventLost },
          text: 'The resent announcement lists the admin’s commit, so the admin gets its ack.',
          label: 'The admin gets its ack',
        },
        {
          when: { ...believes('governor', { value: '200' }), after: eventLost },
          text: 'The announcement also lists the key, so the governor is notified.',
          label: 'The governor learns 200',
        },
      ],
      otherwise,
    },
  ],
};
