/** Lesson: CRDTs. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { looksBeyond, marks, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/crdts',
  concept: 'CRDTs',
  alsoCalled: [
    'OR-set',
    'shopping cart',
    'Dynamo',
    'eventual consistency',
    'tombstone',
    'conflict-free replicated data type',
  ],
  theme: 'replication',
  level: 'intermediate',
  question: 'How do you merge two carts without losing an edit?',
  setting: prose`A cart with milk in it is replicated on a phone and a laptop, which send each other
    the whole cart after each edit. The phone removes the milk and may add it again, while the
    laptop adds eggs.`,
  explanation: prose`A merge cannot tell a removed item from one that has not arrived yet, unless
    the removal leaves a record, such as a tombstone. If each add has a unique tag, a remove can
    cancel exactly the adds that it has seen.`,
  reading: {
    title: 'Paulo Sérgio Almeida, Approaches to Conflict-free Replicated Data Types',
    url: 'https://arxiv.org/html/2310.18220v2',
  },
  source: {
    document: 'Accounts of Shapiro et al., Convergent and Commutative Replicated Data Types (2011)',
    where: 'the two-phase set and the OR-set',
  },
  fix: {
    variant: 'or-set',
    text: prose`Each add gets a unique tag, and a remove leaves tombstones for the tags that it has
      observed. A new add has a new tag, so it survives.`,
  },
  faultModel,
  text: [
    prose`The lanes show each cart’s tags, and † marks a tombstone. Replicas converge if the merge
      is commutative, associative and idempotent, if each edit only adds to the state, and if every
      edit reaches every replica. A device therefore keeps its cart on disk, and resends it until
      the other device acknowledges it.`,
    prose`Convergence is not correctness. Last write wins and the two-phase set are both CRDTs:
      their carts converge, but not always to what the user wants.`,
  ],
  advice: prose`Decide what concurrent edits should mean, and then pick the data type with that
    meaning.`,
  challenge: prose`Edit the OR-set so that every add of an item has the same tag. Which other
    variant does it now behave like?`,
  seed: 1,
  messages: ['sync'],
  labels: { sync: ['cart: {cart.added.*}', 'cart'], ack: ['ack'] },
  variants: {
    union: [
      'buggy',
      'the milk comes back',
      'A remove deletes the item, and a merge takes the union.',
    ],
    'last-write-wins': [
      'buggy',
      'an edit is lost',
      'A merge keeps the whole cart that has the later timestamp.',
    ],
    'two-phase-set': [
      'tempting',
      'the second add is lost',
      'A remove leaves a permanent tombstone for the item, and a merge takes the union.',
    ],
    'or-set': [
      'fixed',
      'every edit counts',
      'A remove leaves tombstones for the adds that it has seen, and a merge takes the union.',
    ],
  },
  story: [
    step(
      marks('remove'),
      'The phone removes milk',
      'The phone removes the milk, and sends its cart.',
    ),
    step(
      marks('add', { node: 'laptop' }),
      'The laptop adds eggs',
      'The laptop adds eggs, and sends its cart.',
    ),
    step(
      marks('add', { node: 'phone' }),
      'Milk is added again',
      'The phone adds milk again, with a new tag.',
    ),
    looksBeyond(
      step(
        { violated: 'a-removed-item-stays-removed' },
        'The milk is still there',
        'The milk is still in a cart at the end, although the phone’s last edit removed it.',
      ),
    ),
    looksBeyond(
      step(
        { violated: 'no-add-is-lost' },
        'An add is lost',
        'A cart ends without an item that was added and not removed afterwards.',
      ),
    ),
  ],
});
