/** Lesson: Nakamoto consensus. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { draws, flags, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/nakamoto',
  concept: 'Nakamoto consensus',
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
  setting: prose`A miner stands for all honest miners, and its first block pays a merchant. An
    attacker mines a secret fork without that payment, and publishes it if it is longer once the
    merchant has shipped.`,
  explanation: prose`Nodes follow the longest chain, and each block goes to a random miner in
    proportion to hash power. A minority attacker can be lucky. Each confirmation makes a reversal
    less likely, but none makes it impossible.`,
  reading: {
    title: 'Satoshi Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, section 11',
    url: 'https://learn.saylor.org/mod/book/view.php?id=36306&chapterid=18893',
  },
  source: { document: 'Nakamoto, Bitcoin (2008)', where: 'section 11' },
  fix: {
    text: prose`No number of confirmations is final. Waiting for more blocks only lowers the odds of
      a reversal, and only while honest miners have most of the hash power and hear of each other’s
      blocks quickly.`,
  },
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
  seed: 6,
  labels: { chain: ['chain of {blocks.length}', 'length {blocks.length}'], shipped: ['goods'] },
  variants: {
    'one-confirmation': [
      'buggy',
      'the payment is reversed',
      'The attacker has 30% of the hash power, and the merchant ships after one block.',
    ],
    'six-confirmations': [
      'tempting',
      'it is reversed less often',
      'The attacker has 30% of the hash power, and the merchant ships after six blocks.',
    ],
    'majority-attacker': [
      'buggy',
      'it is often reversed',
      'The attacker has 60% of the hash power, and the merchant ships after six blocks.',
    ],
    'no-attacker': ['correct', 'the payment stays', 'The attacker has no hash power.'],
  },
  story: [
    step(
      sends('chain', { node: 'miner', after: draws('vertex', { node: 'miner' }) }),
      'The payment is in a block',
      'The honest miners announce their first block, which contains the payment.',
    ),
    step(
      flags('ships'),
      'The merchant ships',
      'The payment has enough confirmations, so the merchant ships the goods.',
    ),
    step(
      sends('chain', { node: 'attacker' }),
      'The fork is published',
      'The attacker publishes its secret fork, which is longer than any honest chain it has seen.',
    ),
    step(
      { violated: 'a-confirmed-payment-stays' },
      'The payment is reversed',
      'The merchant switches to the longer chain, which lacks the payment.',
    ),
  ],
});
