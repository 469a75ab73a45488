/** Lost replies. A client cannot tell whether its put happened, and has three ways to react. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { STORE_IS_LINEARIZABLE } from '../../protocol/claims/words/claim-words.ts';
import {
  CLIENT_KNOWS_IN_THE_END,
  EVERYBODY_IS_ANSWERED,
  NO_REPLY_IS_NO_FAILURE,
  RETRY_UNDOES_ANOTHER,
  REJECTED_BY_OWN_PUT,
} from '../../protocol/claims/words/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { forEachClient } from '../two-clients.ts';

const always = {
  'no-reply-never-counted-as-failed': holds,
  'everybody-is-answered': holds,
  'store-is-linearizable': holds,
};

const gaveUp: Pattern = { kind: 'end', node: 'A', why: 'info' };

function storesCar(client: string): Pattern {
  const value = client === 'A' ? 'roadster' : 'sedan';
  return { kind: 'fact', type: 'committed', data: { value } };
}

function readsBack(value: string): Pattern {
  return { kind: 'end', node: 'A', type: 'get', data: { value } };
}

/** Story steps for a lost request or reply. A cannot tell the two apart. */
function timeoutBeats(type: 'put' | 'update'): readonly Beat[] {
  return [
    {
      when: { kind: 'lose', node: 'server', type },
      text: prose`The connection breaks while A’s \`${type}\` is in flight, so the store never
        receives it.`,
      label: `A’s ${type} is lost`,
      looksBeyond: true,
    },
    {
      when: { kind: 'lose', node: 'A', type: 'reply' },
      text: prose`The connection breaks while the reply to A is in flight, after the store has
        executed the call.`,
      label: 'Executed, but reply is lost',
      looksBeyond: true,
    },
    {
      when: gaveUp,
      text: 'A times out, and cannot tell whether the call was executed.',
      label: 'A times out: outcome unknown',
    },
  ];
}

const NO_HARM = 'In this run no reply was lost, or the loss did no harm.';

export const lesson: Lesson = {
  id: 'store/lost-reply',
  title: 'No reply',
  concept: 'Lost acknowledgement',
  alsoCalled: ['two generals', 'lost acknowledgement', 'exactly once', 'idempotence', 'No answer'],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`The server is a key-value store, and clients A and B each claim the key \`car\`
    by writing to it at a random time. A’s connection sometimes loses a request or a reply, and A
    then times out.`,
  explanation: prose`A lost request and a lost reply look the same to the client, so a timeout
    means *unknown*, not *failed*. If the first attempt did succeed, a blind retry runs into its
    effects.`,
  reading: {
    title: 'FoundationDB, Automatic Idempotency',
    url: 'https://apple.github.io/foundationdb/automatic-idempotency.html',
  },
  fix: {
    variant: 'token-and-get',
    text: prose`A writes a value that no other client uses, and after a timeout it reads the key
      instead of retrying blindly. Its own value means that it won, B’s means that it lost, and no
      value means that it can safely try again.`,
  },
  question: 'Client A sends a put to create an entry and gets no reply. Was the entry created?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Principles, L22; L122' },
  text: [
    prose`Clients A and B both want the \`car\`, and A’s connection breaks now and then. Everything
      in flight is then lost, and A cannot tell whether the request or the reply was lost. Both
      cases look the same to A, but in one of them the car is already A’s. A call therefore has
      three possible outcomes: *succeeded*, *rejected* and *unknown*.`,
    prose`The obvious reaction is to retry. But a second \`put\` is rejected because of the first,
      and A gives up a car that it owns. A second \`update\` always succeeds, which is no better: it
      undoes whatever B wrote between A’s two attempts.`,
    prose`The fix is to write a value that only A uses. After each timeout A reads the entry and
      checks whether the value is its own. The \`get\` must arrive after the \`put\`. A single
      connection guarantees that order. With datagrams, the \`put\` could still arrive after A has
      read the entry and found nothing.`,
  ],
  footnote: prose`The timeout in wrpme is one minute. Here it is 100 ms, so that a run fits on the
    screen. Real wrpme clients may also get the error \`connection_reset\`, which leaves the outcome
    just as unknown.`,
  advice: prose`When the client receives a reply from the server, the request is guaranteed to have
    been carried out by the server, as specified by the answer.`,
  challenge: prose`Set the clients’ timeout to 10 ms. Now A can be wrong even though nothing was
    lost. Which of the three variants still works, and why?`,
  goal: {
    variant: 'token-and-get',
    by: { patience: [10, 10] },
    keeps: ['client-knows-in-the-end', 'retry-undoes-another'],
    why: prose`The variant *unique value, read back* works. A reads the entry to see who owns it,
      and infers nothing from a timeout.`,
  },
  seed: 6,
  parameters: [
    { name: 'patience', title: 'Client timeout', unit: 'ms', least: 10, most: 1000, usual: 100 },
    {
      name: 'breaks',
      title: 'A’s connection breaks once in',
      unit: 'messages',
      least: 2,
      most: 50,
      usual: 5,
    },
  ],
  picture: { holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }] },
  claims: [
    REJECTED_BY_OWN_PUT,
    CLIENT_KNOWS_IN_THE_END,
    RETRY_UNDOES_ANOTHER,
    NO_REPLY_IS_NO_FAILURE,
    EVERYBODY_IS_ANSWERED,
    STORE_IS_LINEARIZABLE,
  ],
  variants: [
    {
      id: 'retry-put',
      title: 'blind retry of a create (put)',
      kind: 'buggy',
      rule: prose`Both use \`put\`, which fails if the key exists, and A retries after a timeout
        and takes a failure to mean that B has the car.`,
      ends: 'rejected by its own put',
      expect: {
        ...always,
        'told-exists-by-own-put': sometimes(15),
        'client-knows-in-the-end': sometimes(15),
      },
      story: [
        ...timeoutBeats('put'),
        {
          when: { violated: 'told-exists-by-own-put' },
          text: prose`A’s retried \`put\` is rejected because the key exists, so A concludes that B
            has the car, which is in fact A’s.`,
          label: 'A’s own put blocks its retry',
        },
        ...forEachClient((client) => ({
          when: { kind: 'end', node: client, type: 'put', why: 'ok' },
          unless: { kind: 'lose' },
          text: prose`${client}’s \`put\` arrives first and creates the entry, so the car is
            ${client}’s.`,
          label: `${client} gets the car`,
        })),
        ...forEachClient((client, other) => ({
          when: { kind: 'end', node: client, type: 'put', why: 'fail', after: storesCar(other) },
          unless: { kind: 'lose' },
          text: prose`${client}’s \`put\` is rejected, and ${client} rightly concludes that ${other}
            has the car.`,
          label: `${client}’s put is rejected`,
        })),
      ],
      otherwise: NO_HARM,
    },
    {
      id: 'token-and-get',
      title: 'unique value, read back',
      kind: 'fixed',
      rule: prose`Both use \`put\`, which fails if the key exists, and after a timeout A reads the
        key to see whose value it holds.`,
      ends: 'knows the outcome',
      expect: {
        ...always,
        'told-exists-by-own-put': holds,
        'client-knows-in-the-end': holds,
        'retry-undoes-another': holds,
      },
      story: [
        ...timeoutBeats('put'),
        {
          when: { kind: 'begin', node: 'A', type: 'get' },
          text: 'A reads the entry instead of retrying the `put`.',
          label: 'A reads instead of retrying',
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', after: readsBack('roadster') },
          text: prose`A reads *roadster*, which only A writes, so its put was executed and the car
            is A’s.`,
          label: 'A learns that it has the car',
        },
        {
          when: { kind: 'fact', node: 'A', type: 'noticed', after: readsBack('sedan') },
          text: 'A reads *sedan*, so it knows that B was first.',
          label: 'A learns that B was first',
        },
      ],
      otherwise: NO_HARM,
    },
    {
      id: 'retry-update',
      title: 'blind retry of an overwrite (update)',
      kind: 'tempting',
      rule: prose`Both use \`update\`, which always overwrites the key, and A retries after a
        timeout and takes *ok* to mean that it has the car.`,
      ends: 'undoes B’s write',
      expect: { ...always, 'retry-undoes-another': sometimes(16) },
      story: [
        ...timeoutBeats('update'),
        {
          when: { violated: 'retry-undoes-another' },
          text: prose`A’s \`update\` is executed a second time and overwrites the *sedan* that B
            wrote in between, but B is not notified.`,
          label: 'A’s retry undoes B’s write',
          looksBeyond: true,
        },
      ],
      otherwise: NO_HARM,
    },
  ],
};
