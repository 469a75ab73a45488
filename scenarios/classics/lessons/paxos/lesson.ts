/** Lesson: Paxos and FLP. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/paxos',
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
  reading: {
    title: 'TLA+ examples, The Paxos consensus algorithm',
    url: 'https://github.com/tlaplus/Examples/blob/adccef97931d44120a64ba88054b5ab085f8c50d/specifications/Paxos/Paxos.tla',
  },
  source: { document: 'Lamport, Paxos Made Simple (2001)', where: 'sections 2.2 to 2.5' },
  faultModel,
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
    instead of the highest. The bug needs three ballots, so change \`explore: 2\` to
    \`explore: 3\` in the \`ballots\` parameter. Then run \`lightcone check\`, or choose *Search
    harder* on the Explore page. Why do two ballots hide the bug?`,
  labels: {
    prepare: ['prepare {ballot}', 'prep {ballot}'],
    promise: ['promise, had {last.value}', 'promise'],
    accept: ['accept {ballot}: {value}', 'accept {value}'],
    accepted: ['accepted {value}', '{value}'],
    reject: ['reject {ballot}', 'no'],
    chosen: ['ballot {ballot} is chosen', 'chosen'],
  },
});
