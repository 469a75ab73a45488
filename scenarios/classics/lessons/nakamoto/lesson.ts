/** Lesson: Nakamoto consensus. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/nakamoto',
  alsoCalled: [
    'blockchain',
    'Bitcoin',
    'proof of work',
    'longest chain',
    'double spending',
    'confirmations',
  ],
  theme: 'agreement',
  level: 'advanced',
  question: 'When is a payment final?',
  reading: {
    title: 'Satoshi Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, section 11',
    url: 'https://learn.saylor.org/mod/book/view.php?id=36306&chapterid=18893',
  },
  source: { document: 'Nakamoto, Bitcoin (2008)', where: 'section 11' },
  text: [
    prose`The graph below the lanes is the block tree, with each block numbered by its round. The
      attacker’s blocks have a red outline.`,
    prose`Over 40 blocks, an attacker with 30% of the hash power reverses 30.8% of the payments that
      have one confirmation, and 8.9% of those with six. The paper’s table differs, because it
      counts a tie as a win and uses a Poisson approximation. Given enough blocks, a majority
      attacker always wins.`,
  ],
  advice: prose`Choose the number of confirmations from the value at risk and the attacker’s likely
    share.`,
  challenge: prose`Set the number of blocks to 40, and edit the attacker’s share. At what share do
    six confirmations fail in half of the runs?`,
  faultModel,
  labels: { chain: ['chain of {blocks.length}', 'length {blocks.length}'], shipped: ['goods'] },
});
