/** Lesson: The two generals problem. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { draws, looksBeyond, marks, receives, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/two-generals',
  concept: 'The two generals problem',
  alsoCalled: ['coordinated attack', 'common knowledge', 'impossibility', 'message loss'],
  theme: 'agreement',
  level: 'beginner',
  question: 'Can acknowledgements make two parties certain?',
  setting: prose`Generals A and B must both attack at dawn, or neither. A proposes the attack, and
    each general attacks if every message that he expects has arrived.`,
  explanation: prose`The sender of the last message cannot know whether it arrived, so he acts the
    same either way. If the receiver needs that message, its loss splits them. If he does not, the
    message is useless, and the one before it is the last.`,
  reading: {
    title: 'Wikipedia, Two Generals’ Problem',
    url: 'https://en.m.wikipedia.org/wiki/Two_Generals%27_Problem',
  },
  source: {
    document: 'Accounts of Akkoyunlu, Ekanadham and Huber (1975)',
    where: 'the impossibility argument',
  },
  faultModel,
  fix: {
    text: prose`No fix exists. If any message can be lost, and B attacks only after hearing from A,
      no protocol that ever attacks can guarantee agreement. More messengers only make a
      disagreement less likely.`,
  },
  text: [
    prose`Each confirmation moves the doubt to the other general. A longer chain fails less often
      here only because it more often breaks early, and then neither general attacks.`,
    prose`Real systems accept the doubt. A client that gets no reply does not know whether its
      request took effect, so it retries, and the server makes the retry harmless.`,
  ],
  advice: 'Treat a missing reply as an unknown outcome, and design for it.',
  challenge: prose`Open the variant in which no messenger is captured, and drop one message so that
    only one general attacks.`,
  seed: 3,
  labels: { attack: ['{n=1}attack at dawn', '{n=1}attack', '{n=2}acknowledged', 'message {n}'] },
  variants: {
    acknowledgement: [
      'tempting',
      'B attacks alone',
      'B acknowledges the proposal, and the enemy captures 30% of the messengers.',
    ],
    'one-message': [
      'buggy',
      'A attacks alone',
      'A expects no reply, and the enemy captures 30% of the messengers.',
    ],
    'chain-of-confirmations': [
      'tempting',
      'the last loss splits them',
      'They confirm back and forth, and the enemy captures 30% of the messengers.',
    ],
    'two-messengers-at-once': [
      'tempting',
      'A attacks alone less often',
      'A sends two messengers and expects no reply, and the enemy captures 30% of the messengers.',
    ],
    'no-messenger-is-captured': [
      'correct',
      'both attack',
      'B acknowledges the proposal, and every messenger arrives.',
    ],
  },
  story: [
    step(
      sends('attack'),
      'A proposes the attack',
      'A sends a messenger to propose an attack at dawn.',
    ),
    step(
      receives('attack'),
      'B learns of the plan',
      'B now knows the plan, but A does not know that B knows.',
    ),
    step(
      { kind: 'lose' },
      'A messenger is captured',
      'The enemy captures a messenger from {peer} to {node}, and {peer} cannot tell.',
    ),
    looksBeyond(
      step(
        draws('cut'),
        'Dawn',
        'At dawn, each general decides from the messages that he has received.',
      ),
    ),
    looksBeyond({
      ...step(
        { violated: 'both-attack-or-neither' },
        'One attacks alone',
        '{attack.node} attacks, but {wait.node} waits.',
      ),
      earlier: { attack: marks('attack'), wait: marks('wait') },
    }),
  ],
});
