/** Requests by way of the KVS, and a service that restarts: what has it to go by? */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  EACH_REQUEST_WRITTEN,
  REQUEST_FORGOTTEN,
  SERVED_TWICE,
} from '../../../sim-core/protocols/kvs/request-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const died = { kind: 'crash', node: 'clerk' } as const;

const response: Beat = {
  when: { kind: 'end', node: 'clerk', type: 'commit', why: 'ok' },
  text: 'The clerk has served a request: the response is in the KVS.',
};

const crash: Beat = {
  when: died,
  text: 'The clerk dies. What it had in memory is gone; what is in the KVS stays.',
};

const fine = {
  ...kept,
  'served-twice': holds,
  'request-forgotten': holds,
  'each-request-written': holds,
};

export const lesson: Lesson = {
  id: 'kvs/request-response',
  title: 'Request and response',
  alsoCalled: ['at least once', 'duplicate processing', 'idempotency', 'crash recovery'],
  theme: 'notification',
  question: 'The service restarts. Which requests does it serve now?',
  source: { document: 'Flux RFC 9', where: 'Preferred Patterns, KVS request and response, L79–85' },
  text: [
    prose`A and B write requests into the KVS. A clerk serves them, and writes the responses. When
      the clerk restarts, the KVS still has everything. What the clerk makes of it depends on
      *where* the requests are, and on *what makes it look*.`,
    prose`With a key for each client, it finds every request that was ever written there, and serves them again: the responses are under other keys, which it does not watch. With one
      *touch-point*, to which requests and responses are appended, it reads the whole story first,
      and goes on where it stopped.`,
    prose`A trigger from outside can replace the watch. An event that comes while the clerk is down is gone, and the client does not know. A call is refused: the client knows, and calls again.`,
  ],
  footnote: prose`The clerk is at rank 0, the broker that has every version first. At any other rank the trigger SHOULD bring the version along, and the clerk wait for it (\`flux_kvs_wait_version\`): see “The trigger and the data”.`,
  advice: prose`The service SHOULD provide either a single touch-point that it will watch in the KVS
    for requests or an event or request name to trigger the read of the data.`,
  challenge: prose`Under “an event says: read”, what is the least that the clerk would have to do
    when it starts, so that nothing is forgotten? Then crash it yourself, at the worst moment,
    under “one touch-point”.`,
  goal: {
    variant: 'touch-point',
    by: 'hand',
    shows: [{ kind: 'crash', node: 'clerk', nth: 2 }, { violated: 'request-forgotten' }],
    why: prose`The clerk is gone, and A and B wait. Their requests are not lost: they are in the
      store until a clerk comes back and reads them.`,
  },
  seed: 3,
  parameters: [
    { name: 'think', title: 'Each asks within', unit: 'ms', least: 0, most: 1000, usual: 60 },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
      'clerk.look',
      'event.publish',
      'kvs.lookup',
      'kvs.lookup response',
    ],
  },
  claims: [SERVED_TWICE, REQUEST_FORGOTTEN, EACH_REQUEST_WRITTEN, ...CONTRACT],
  variants: [
    {
      id: 'scattered',
      title: 'a key for each client',
      ends: 'served twice',
      expect: { ...fine, 'served-twice': sometimes(53) },
      story: [
        response,
        crash,
        {
          when: { violated: 'served-twice' },
          text: prose`The request is still where it was, and to the new clerk it looks new. It is
            served a second time.`,
        },
      ],
      otherwise: 'No request was served twice this time: none had been served when the clerk died.',
    },
    {
      id: 'touch-point',
      title: 'one touch-point',
      ends: 'served once',
      expect: fine,
      story: [
        response,
        crash,
        {
          when: { kind: 'fact', type: 'observed', after: { kind: 'restart', node: 'clerk' } },
          text: prose`The clerk watches the log again, and is told all of it from the beginning:
            what was asked, and what was answered. It serves nothing before it has read all of it.`,
        },
        {
          when: { kind: 'end', node: 'clerk', type: 'commit', why: 'ok', after: died },
          text: prose`It serves what is still open. The response and the line that says so are one
            commit: no crash can come between them.`,
        },
      ],
    },
    {
      id: 'event',
      title: 'an event says: read',
      ends: 'forgotten',
      expect: { ...fine, 'request-forgotten': sometimes(43) },
      story: [
        crash,
        {
          when: { violated: 'request-forgotten' },
          text: 'This request is in the KVS, and the clerk never serves it.',
        },
        {
          when: { kind: 'end', type: 'publish', why: 'ok', after: died },
          text: prose`Rank 0 answers ok to a client that publishes an event. That only means that the event has a number, and not that it was heard.`,
        },
      ],
      otherwise: prose`Every request was served this time.`,
    },
    {
      id: 'rpc',
      title: 'a call says: read',
      ends: 'refused, then served',
      expect: fine,
      story: [
        crash,
        {
          when: { kind: 'end', type: 'call', why: 'fail' },
          text: prose`\`ENOSYS\`: there is no such service at the moment. The request is in the
            KVS all the same, and the client knows that it has to call again.`,
        },
        {
          when: { kind: 'end', type: 'call', why: 'ok', after: died },
          text: 'The clerk is back, reads the log, serves what is open and answers the call.',
        },
      ],
    },
  ],
};
