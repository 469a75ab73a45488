/** Lesson: CRDTs. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/crdts',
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
  reading: {
    title: 'Paulo Sérgio Almeida, Approaches to Conflict-free Replicated Data Types',
    url: 'https://arxiv.org/html/2310.18220v2',
  },
  source: {
    document: 'Accounts of Shapiro et al., Convergent and Commutative Replicated Data Types (2011)',
    where: 'the two-phase set and the OR-set',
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
  labels: {
    sync: [
      'cart: {cart.added.*}; removed {cart.removed.*}',
      '{cart.removed.length=0}cart: {cart.added.*}',
      'cart',
    ],
    ack: ['ack'],
  },
});
