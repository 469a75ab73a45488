/** Lesson: Paxos and FLP. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';
import { story } from './story.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/paxos',
  concept: 'Paxos and FLP',
  alsoCalled: [
    'duelling proposers',
    'dueling proposers',
    'consensus',
    'livelock',
    'ballot',
    'synod',
  ],
  theme: 'consensus',
  level: 'advanced',
  question: 'Can Paxos fail to decide, and can it decide twice?',
  setting: prose`Proposers P1 and P2 each need promises and then acceptances from two of the
    acceptors A1, A2 and A3, and a learner watches. An acceptor rejects any ballot below its latest
    promise.`,
  explanation: prose`Each new ballot invalidates the rival’s promises, so two proposers can
    interrupt each other forever. Agreement still holds. FLP shows that no deterministic consensus
    protocol can guarantee termination in an asynchronous system if one node may crash.`,
  reading: {
    title: 'TLA+ examples, The Paxos consensus algorithm',
    url: 'https://github.com/tlaplus/Examples/blob/adccef97931d44120a64ba88054b5ab085f8c50d/specifications/Paxos/Paxos.tla',
  },
  source: { document: 'Lamport, Paxos Made Simple (2001)', where: 'sections 2.2 to 2.5' },
  faultModel,
  fix: {
    variant: 'random-backoff',
    text: prose`A rejected proposer waits for a random time, so its rival can finish both phases.
      This makes a long duel unlikely, but not impossible.`,
  },
  text: [
    prose`In phase 1, a majority promises to accept no lower ballot, and reports what it has
      accepted. In phase 2, the proposer must propose the reported value with the highest ballot,
      because that value may already be chosen.`,
    prose`A value is *chosen* when a majority accepts it in one ballot. Acceptors can hold different
      values without harm. Model checking covers agreement with one ballot per proposer.`,
    prose`Safety needs *stable storage* once a node can restart. An acceptor writes its promise and
      its accepted proposal to disk before it replies, and a proposer writes its ballot. A proposer
      that hears too little times out and retries, until the learner reports its ballot as chosen.`,
    prose`The liveness search on the Explore page finds the duel as a *livelock*: a loop that
      delivers every message and repeats with higher ballots. With random backoff, that loop needs
      an unlucky delay in every round. With one distinguished proposer, no such loop exists, as long
      as replies arrive before the timeout.`,
  ],
  advice: 'Keep safety independent of timing, and use timing or randomness only for progress.',
  challenge: prose`Edit the fixed protocol so that a proposer adopts the lowest reported ballot
    instead of the highest. Why is that bug hard to hit?`,
  seed: 18,
  messages: ['prepare', 'accept', 'reject'],
  labels: {
    prepare: ['prepare {ballot}', 'prep {ballot}'],
    promise: ['promise, had {last.value}', 'promise'],
    accept: ['accept {ballot}: {value}', 'accept {value}'],
    accepted: ['accepted {value}', '{value}'],
    reject: ['reject {ballot}', 'no'],
    chosen: ['{ballot} is chosen', 'chosen'],
  },
  variants: {
    'retries-at-once': [
      'tempting',
      'nothing is chosen',
      prose`A rejected proposer retries at once with a higher ballot, and adopts any value that is
        reported to it.`,
    ],
    'proposes-its-own-value': [
      'buggy',
      'two values are chosen',
      'This Paxos has one bug: a proposer ignores the values that acceptors report.',
    ],
    'breaks-its-promise': [
      'buggy',
      'two values are chosen',
      'This Paxos has one bug: in phase 2, an acceptor ignores its promise.',
    ],
    'forgetful-acceptors': [
      'buggy',
      'two values are chosen',
      'The acceptors keep their state in memory only, and a power cut restarts all three.',
    ],
    'random-backoff': [
      'fixed',
      'one value is chosen',
      'A rejected proposer waits 30 to 90 ms before it retries.',
    ],
    'distinguished-proposer': [
      'fixed',
      'one value is chosen',
      'Only P1 proposes, as if it had been elected.',
    ],
  },
  story,
});
