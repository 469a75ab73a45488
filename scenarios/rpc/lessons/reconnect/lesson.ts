/** Replies after a reconnect. The library's author planned this test but did not write it. */
import {
  LATE_REPLY_TAKEN,
  RESPONSE_AFTER_RECONNECT,
  SENT_AFTER_GIVING_UP,
  WAITS_FOREVER,
} from '../../protocol/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { NUMBERED_LABELS } from '../labels.ts';

const always = { 'response-after-reconnect': holds, 'waits-for-ever': holds };

const outage: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'S' },
    text: 'The server crashes, but C does not notice and keeps sending requests.',
    soFar: 'The server crashes, but C does not notice.',
    label: 'S crashes',
    looksBeyond: true,
  },
  {
    when: { kind: 'end', node: 'C', why: 'info' },
    text: 'C has had no reply for 2.5 s, so it abandons this request and sends the next one.',
    label: 'C abandons its request',
  },
];

const NO_VIOLATION = prose`The request that C abandoned was lost in the crash, or C abandoned none.
  So no old request was left to send.`;

export const lesson: Lesson = {
  id: 'rpc/reconnect',
  title: 'After reconnecting',
  concept: 'Correlation IDs',
  alsoCalled: [
    'One reply behind',
    'off by one',
    'REQ_RELAXED without REQ_CORRELATE',
    'stale response',
    'late reply',
  ],
  theme: 'exactly-once',
  level: 'intermediate',
  setting: prose`Client C calls server S repeatedly, and abandons a call after 2.5 s without
    retrying it. A crash loses the request that S is working on, but requests made while S is down
    wait in C’s socket.`,
  explanation: prose`A timeout ends the client’s wait, but does not cancel the request. Its reply
    can still arrive during a later call. Unless a reply names its request, the client cannot tell
    the old reply from the new one.`,
  reading: {
    title: 'Hohpe and Woolf, Correlation Identifier',
    url: 'https://www.enterpriseintegrationpatterns.com/patterns/messaging/CorrelationIdentifier.html',
  },
  fix: {
    variant: 'correlated',
    text: prose`Each request now carries a number, which the server copies into its reply. C’s
      socket drops any reply whose number is not that of the current call.`,
  },
  question:
    'A client has lost its connection and reconnected. Which request does the next reply belong to?',
  source: { document: 'Summary of My Explorative Work on the RPC Library', where: 'RPCClient' },
  text: [
    prose`The library’s author writes that one test is missing: does the client get a response after
      reconnecting? **It does.** A request that client C made while the server was down stays queued
      in C’s socket, and is sent as soon as the socket reconnects.`,
    prose`But by then C has abandoned that request and made another. A *relaxed* \`REQ\` socket
      allows the second request, and accepts the next reply that arrives, which is the old one. From
      then on C may always be one reply behind, and every reply looks fine. With the option
      \`REQ_CORRELATE\`, the socket prefixes each request with a number, and drops replies that
      carry a different number.`,
    prose`Using a new socket for each attempt has the same effect, because a reply to the old socket
      is dropped. But the old socket must be closed with \`LINGER\` set to 0. By default, ZeroMQ
      still sends the messages that a closed socket had queued, and the server works on abandoned
      requests.`,
  ],
  advice:
    'Particularly, I think that testing if it can get a response after reconnecting is important.',
  challenge: prose`How long can the server be down before C falls one reply behind? Find a downtime
    with which C never falls behind.`,
  goal: {
    variant: 'relaxed',
    by: { away: [100, 1500] },
    keeps: ['late-reply-taken-for-the-new-one'],
    why: prose`The old reply must arrive before C abandons the request. So the server’s downtime
      plus the time for its work must be less than C’s timeout of 2.5 s.`,
  },
  seed: 2,
  parameters: [
    {
      name: 'away',
      title: 'The server is down for',
      unit: 'ms',
      least: 100,
      most: 8000,
      usual: 3000,
    },
  ],
  picture: {
    labels: NUMBERED_LABELS,
  },
  claims: [LATE_REPLY_TAKEN, SENT_AFTER_GIVING_UP, RESPONSE_AFTER_RECONNECT, WAITS_FOREVER],
  variants: [
    {
      id: 'relaxed',
      title: 'no correlation ID',
      kind: 'buggy',
      rule: prose`C keeps one socket, and takes the first reply that arrives during a call as that
        call’s result.`,
      ends: 'one reply behind',
      expect: { ...always, 'late-reply-taken-for-the-new-one': sometimes(29) },
      story: [
        ...outage,
        {
          when: { kind: 'send', node: 'C', type: 'request', after: { kind: 'restart' } },
          text: prose`C’s socket has reconnected, and sends request {body.number}, as it sends
            whatever it has queued, even a request that C has abandoned.`,
          label: 'Sends request {body.number}',
        },
        {
          when: { violated: 'late-reply-taken-for-the-new-one' },
          text: prose`C gets a reply, and does not notice that it belongs to an earlier request,
            number {value.number}.`,
          label: 'C takes the old reply as new',
        },
      ],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'correlated',
      title: 'correlation ID',
      kind: 'fixed',
      rule: prose`C keeps one socket, which numbers its requests and drops any reply with an old
        number.`,
      ends: 'correct',
      expect: { ...always, 'late-reply-taken-for-the-new-one': holds },
      story: [
        ...outage,
        {
          when: { kind: 'fact', type: 'executed', after: { kind: 'end', node: 'C', why: 'info' } },
          text: prose`The restarted server replies, but C’s socket accepts only a reply with the
            number of C’s latest request.`,
          label: 'S replies; C checks number',
        },
        {
          when: { kind: 'end', node: 'C', why: 'ok', after: { kind: 'restart' } },
          text: 'This reply has the number of C’s current call, so C accepts it.',
          label: 'C gets the right reply',
        },
      ],
    },
    {
      id: 'fresh-socket',
      title: 'new socket after a timeout',
      kind: 'fixed',
      rule: prose`After a timeout, C closes its socket, discards what was queued there and opens a
        new one.`,
      ends: 'correct',
      expect: {
        ...always,
        'late-reply-taken-for-the-new-one': holds,
        'sent-after-giving-up': holds,
      },
      story: [
        ...outage,
        {
          when: { kind: 'end', node: 'C', why: 'ok', after: { kind: 'restart' } },
          text: 'C has reconnected, and gets the reply to its request.',
          label: 'C gets the right reply',
        },
      ],
    },
    {
      id: 'fresh-and-lingering',
      title: 'new socket, old one lingers',
      kind: 'tempting',
      rule: prose`After a timeout, C opens a new socket, but the closed one still sends what was
        queued there.`,
      ends: 'correct, but some work is wasted',
      expect: {
        ...always,
        'late-reply-taken-for-the-new-one': holds,
        'sent-after-giving-up': sometimes(37),
      },
      story: [
        ...outage,
        {
          when: { violated: 'sent-after-giving-up' },
          text: prose`A socket that C has closed still sends request {body.number} to the restarted
            S, which will do work whose reply nobody reads.`,
          soFar: 'A socket that C has closed still sends request {body.number} to the restarted S.',
          label: 'Abandoned request is sent',
          looksBeyond: true,
        },
      ],
      otherwise: NO_VIOLATION,
    },
  ],
};
