/** The calls that are not atomic, and one that is. */
import {
  EVERYONE_IS_ANSWERED,
  HALF_DONE,
  OK_AND_NOT_DONE,
} from '../../../sim-core/protocols/store/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const half: Beat = {
  when: { violated: 'half-done' },
  text: prose`B has already found one entry changed, and now finds another one unchanged. It sees a
    fleet in two colours, which A never asked for.`,
};

export const lesson: Lesson = {
  id: 'store/unless-otherwise-noted',
  title: 'Unless otherwise noted',
  alsoCalled: ['partial update', 'dirty read', 'atomicity'],
  theme: 'conflicts',
  question:
    'All requests are atomic, unless otherwise noted. Where is it noted, and what does it cost?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Guarantees, L30' },
  text: [
    prose`A changes a whole fleet with *one call*. It gets one answer, and the answer is ok. The
      call looks just like those that are atomic. The difference is one line in another part of the
      manual: “this call is not atomic”.`,
    prose`An entry is on one node, and a node can change it in one step. Several entries are on
      several nodes, and no single step changes all of them. So \`remove_all\` goes round the ring,
      and leaves out a node that cannot be reached; a batch is one operation after the other. In
      between, other clients can read.`,
    prose`What is atomic is *one entry*. If the whole fleet has to change at once, then the fleet
      must be one entry, and \`compare_and_swap\` writes all of it or nothing. What has to be
      consistent has to be kept together.`,
  ],
  footnote: prose`Batches came with version 1.1, a year later. The manual does not say in which
    order their operations are carried out; here it is that of the list. Of \`remove_all\` it says
    both: that it returns when the whole cluster has carried it out, and that it returns ok if only
    some of the nodes could be told.`,
  advice:
    'If you always need to update several entries and have them consistent, why have several entries?',
  challenge: prose`In “remove all”, A was told ok, and \`bike\` is still there. Suppose that A asks
    again. What can it learn from the answer?`,
  goal: null,
  seed: 3,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 300, usual: 100 },
  ],
  picture: {
    messages: ['remove_all', 'update', 'compare_and_swap', 'get', 'reply'],
    holds: [
      { name: 'car', part: 'store', path: ['entries', 'car', 'content'] },
      { name: 'bike', part: 'store', path: ['entries', 'bike', 'content'] },
      { name: 'fleet', part: 'store', path: ['entries', 'fleet', 'content'] },
    ],
  },
  claims: [HALF_DONE, OK_AND_NOT_DONE, EVERYONE_IS_ANSWERED],
  variants: [
    {
      id: 'remove-all',
      title: 'remove all',
      ends: 'some are still there',
      expect: {
        'half-done': sometimes(45),
        'ok-and-not-done': sometimes(45),
        'everyone-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'crash', node: 'N3' },
          text: prose`N3 is restarted. It will be back in a moment, with everything that is on its
            disk.`,
        },
        {
          when: { kind: 'end', node: 'A', type: 'remove_all', why: 'ok' },
          text: '`remove_all`: ok. Every node that could be reached has removed its entries.',
        },
        {
          when: { kind: 'restart', node: 'N3' },
          text: 'N3 is back, with the entries that it had when it stopped.',
        },
        {
          when: { violated: 'ok-and-not-done' },
          text: prose`B finds the \`bike\`. The call never reached N3, and A was told ok. No other call
            will remove this entry.`,
        },
      ],
      otherwise: 'This time N3 was running when the call came, and removed its entries too.',
    },
    {
      id: 'batch',
      title: 'a batch',
      ends: 'half of it seen',
      expect: {
        'half-done': sometimes(60),
        'ok-and-not-done': holds,
        'everyone-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'begin', node: 'A', type: 'run_batch' },
          text: 'A paints the whole fleet blue, with one call of four operations.',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'car' } },
          text: 'The `car` is blue. The other three are not blue yet.',
        },
        half,
        {
          when: { kind: 'end', node: 'A', type: 'run_batch' },
          text: 'Now all are blue, and A is told.',
        },
      ],
      otherwise: 'This time B found no red entry after it had found a blue one.',
    },
    {
      id: 'one-entry',
      title: 'one entry, one swap',
      ends: 'all or nothing',
      expect: { 'half-done': holds, 'ok-and-not-done': holds, 'everyone-is-answered': holds },
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'fleet' } },
          text: 'One entry, on one node, in one step: the fleet is blue.',
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: 'all blue' } },
          text: 'B finds all of it blue. It could have found all of it red, and nothing else.',
        },
      ],
    },
  ],
};
