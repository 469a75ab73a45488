/**
 * Request ID reuse: a delayed confirmation of an old read counts for a new read with the same ID.
 */
import {
  A_COMMAND_COMMITS,
  READ_OLDER_THAN_ACKNOWLEDGED,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { safe } from '../safe.ts';

const partitioned = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;

const before: readonly Beat[] = [
  {
    when: { kind: 'begin', node: 'A' },
    text: prose`A reads *x* at S1, which may reply only after S2 or S3 confirms that S1 is still
      leader.`,
    label: 'A reads with ID A#1',
    messages: [{ kind: 'send', node: 'A', type: 'ClientQuery' }],
    looksBeyond: true,
  },
  {
    when: partitioned,
    text: prose`S1 has a confirmation and has replied to A, but now a partition separates S1 from S2
      and S3, and holds the messages in flight until it heals.`,
    label: 'S1 is cut off',
    messages: [{ kind: 'deliver', node: 'S1', type: 'AppendEntriesReply', after: partitioned }],
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'leads', after: partitioned },
    unless: healed,
    text: 'S2 and S3 no longer hear from S1 and elect {node} in term {term}.',
    label: '{node} is the new leader',
  },
  {
    when: { kind: 'end', node: 'C', why: 'ok', data: { value: '2' }, after: partitioned },
    unless: healed,
    text: 'C writes 2 and gets an ack.',
    label: 'x=2 is committed',
    messages: matchReplication({ index: 4, term: 2 }, ['S2', 'S3']),
  },
  {
    when: { kind: 'begin', node: 'B', after: partitioned },
    unless: healed,
    text: prose`B reads *x* at S1, which still believes that it is leader, so it asks S2 and S3 to
      confirm and waits.`,
    soFar: 'B reads *x* at S1, which still believes that it is leader.',
    label: 'B reads at S1',
    looksBeyond: true,
  },
  {
    when: { kind: 'send', node: 'A', type: 'ClientQuery', nth: 2 },
    unless: healed,
    text: 'The reply to A is slow, so A retries with the same request ID: `A#1`.',
    label: 'A retries, same ID A#1',
    looksBeyond: true,
  },
  {
    when: healed,
    text: 'The partition heals, and the delayed messages arrive, oldest first.',
    soFar: 'The partition heals, which releases the delayed messages.',
    label: 'Delayed messages arrive',
    messages: [{ kind: 'deliver', node: 'S1', after: healed }],
    looksBeyond: true,
  },
];

export const lesson: Lesson = {
  id: 'raft/read-token-reuse',
  title: 'A read is retried',
  concept: 'Request ID reuse',
  alsoCalled: ['ReadIndex', 'etcd 20418', 'A read that is asked twice'],
  theme: 'consensus',
  level: 'advanced',
  setting: prose`S1 to S3 replicate *x* with Raft; clients A and B read it, and C writes it. A
    leader answers a read once a majority has acked a heartbeat for it (ReadIndex), and redirects
    waiting reads if it steps down.`,
  explanation: prose`An ack proves leadership only for reads that arrived before its heartbeat was
    sent. If a retry reuses an ID, a delayed ack for the first attempt looks like an ack for the
    retry. The leader then takes old evidence for new.`,
  reading: {
    title: 'etcd, Stale reads caused by process pausing (issue 20418)',
    url: 'https://github.com/etcd-io/etcd/issues/20418',
  },
  fix: {
    variant: 'numbered-by-the-leader',
    text: prose`The leader now numbers its heartbeat rounds itself and never reuses a number within
      a term. A delayed ack names an old round, so it cannot confirm any read that arrived later.`,
  },
  question:
    'Before each read, a leader checks that it is still leader. Which check does a late reply confirm?',
  source: { document: 'etcd, issue 20418 (2025)', where: 'Stale reads caused by process pausing' },
  text: [
    prose`A leader may have been replaced without knowing it. So before serving a read, the leader
      sends heartbeats and waits until a majority confirms its leadership. A confirmation sent
      *before* the read arrived proves nothing.`,
    prose`etcd matched confirmations to reads by request ID, and the caller chose that ID. A caller
      that gets no reply retries with the same ID. A delayed confirmation of the first attempt then
      counts for the retry, and also confirms every read that has waited longer. Here client A
      retries, and client B’s read has waited longer.`,
    prose`The leader must number its checks *itself* and never reuse a number. Then it can recognise
      a stale confirmation. The bug was in etcd for nearly ten years and was found by pausing
      processes at random.`,
  ],
  footnote: prose`In etcd the leader was paused, and the caller was another server acting for a
    client. Here a partition delays the old confirmation, and clients contact the leader directly.`,
  advice: 'Number your own requests. An ID that others choose may arrive twice.',
  isOurAdvice: true,
  challenge:
    'Lengthen A’s timeout until B no longer reads a stale value. Why does A’s timeout affect B?',
  goal: {
    variant: 'named-by-the-caller',
    by: { patience: [400, 600] },
    keeps: ['read-older-than-acknowledged'],
    why: prose`A does not retry, so no read with A’s request ID is pending when the old confirmation
      arrives. S1 discards the confirmation.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'patience',
      title: 'A retries after',
      unit: 'ms',
      least: 100,
      most: 600,
      usual: 320,
    },
  ],
  picture: {
    messages: ['ClientQuery'],
    labels: {
      messages: {
        AppendEntriesReply: [
          '{success=yes}ack for read {round}',
          '{success=yes}{round=}ack #{matchIndex}',
          '{success=no}rejected: term {term}',
        ],
      },
    },
    holds: [{ name: 'x', part: 'raft', path: ['state'] }],
  },
  claims: [READ_OLDER_THAN_ACKNOWLEDGED, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'named-by-the-caller',
      title: 'acks matched by request ID',
      kind: 'buggy',
      rule: prose`This Raft has one bug: acks are matched by the client’s request ID, which a retry
        reuses, and confirming one read also confirms all reads queued before it.`,
      ends: 'a stale read',
      expect: {
        ...safe,
        'read-older-than-acknowledged': sometimes(60),
        'a-command-commits': holds,
      },
      story: [
        ...before,
        {
          when: { violated: 'read-older-than-acknowledged' },
          text: prose`B reads that *x* is 1, because a delayed confirmation for \`A#1\` has
            confirmed A’s retry, and with it B’s older read.`,
          label: 'Old ack lets B read stale 1',
          messages: [
            {
              kind: 'deliver',
              node: 'S1',
              type: 'AppendEntriesReply',
              data: { round: 'A#1' },
              after: healed,
            },
          ],
          looksBeyond: true,
        },
      ],
      otherwise: 'B did not read a stale value this time.',
    },
    {
      id: 'numbered-by-the-leader',
      title: 'acks matched by round number',
      kind: 'fixed',
      rule: prose`This is standard ReadIndex: the leader numbers its heartbeat rounds, and an ack
        confirms only the reads that arrived before its round began.`,
      ends: 'redirected',
      expect: { ...safe, 'read-older-than-acknowledged': holds, 'a-command-commits': holds },
      story: [
        ...before,
        {
          when: { kind: 'fact', type: 'resigns', node: 'S1', after: healed },
          text: prose`S1 sees a higher term, steps down, and asks any waiting clients to try another
            server.`,
          label: 'S1 steps down',
        },
        {
          when: { kind: 'end', node: 'B', why: 'ok', after: healed },
          text: 'B gets a reply after all, and the value is not stale.',
          label: 'B’s value is fresh',
          looksBeyond: true,
        },
      ],
    },
  ],
};
