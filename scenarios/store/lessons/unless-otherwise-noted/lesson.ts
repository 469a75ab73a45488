/** Multi-entry calls. `remove_all` and batches are not atomic, but a swap of a single entry is. */
import {
  EVERYONE_IS_ANSWERED,
  HALF_DONE,
  OK_AND_NOT_DONE,
} from '../../protocol/claims/words/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const half: Beat = {
  when: { violated: 'half-done' },
  text: prose`B has seen one entry changed and now sees another unchanged: a fleet in two colours,
    which A never asked for.`,
  label: 'B sees a half-painted fleet',
};

export const lesson: Lesson = {
  id: 'store/unless-otherwise-noted',
  title: 'One call, many entries',
  concept: 'Multi-key atomicity',
  alsoCalled: ['Unless otherwise noted', 'partial update', 'dirty read', 'atomicity'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`The ring of nodes N1, N2 and N3 is a key-value store without transactions, which
    keeps each entry on the disk of one node. Client A changes a fleet of vehicles with one call,
    while client B reads from the fleet.`,
  explanation: prose`One call is not one step. A call that touches several nodes takes effect on
    each at a different time, and without a commit protocol nothing finishes or undoes it if one
    node is missed.`,
  reading: {
    title: 'MongoDB, Atomicity and Transactions',
    url: 'https://www.mongodb.com/docs/rapid/core/write-operations-atomicity/',
  },
  fix: {
    variant: 'one-entry',
    seed: 1,
    text: prose`The whole fleet is now one entry on one node, and a single compare-and-swap (CAS)
      changes it. A reader sees all of the change or none of it. Data that must stay in separate
      entries needs a transaction.`,
  },
  question:
    'A manual says that all requests are atomic, unless otherwise noted. Which requests are the exceptions, and what goes wrong?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Guarantees, L30' },
  text: [
    prose`Client A changes a whole fleet of vehicles with *one call* and gets one reply: ok. The
      call looks just like an atomic call. The only difference is one line in another part of the
      manual: “this call is not atomic”.`,
    prose`An entry is stored on one node, which can change it in one step. Several entries are
      stored on several nodes, and no single step changes them all. \`remove_all\` travels round the
      ring and skips any unreachable node. A batch executes its operations one at a time. Other
      clients can read in between.`,
    prose`The unit of atomicity is *one entry*. If the whole fleet has to change at once, the fleet
      must be a single entry, and \`compare_and_swap\` then writes all of it or nothing. Data that
      must be consistent has to be stored together.`,
  ],
  footnote: prose`Batches were added a year later, in version 1.1. The manual does not specify the
    order of their operations. Here they run in list order. The manual says both that \`remove_all\`
    returns when the whole cluster has executed it, and that it returns ok if only some nodes could
    be reached.`,
  advice:
    'If you always need to update several entries and have them consistent, why have several entries?',
  challenge: prose`In the first variant, A gets ok although \`bike\` is still there. Suppose
    that A calls \`remove_all\` again. What can A learn from the reply?`,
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
      title: 'cluster-wide delete (remove_all)',
      kind: 'buggy',
      rule: prose`The call, \`remove_all\`, clears one node after the other, and skips any node
        that is down.`,
      ends: 'some are still there',
      expect: {
        'half-done': sometimes(45),
        'ok-and-not-done': sometimes(45),
        'everyone-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'crash', node: 'N3' },
          text: 'N3 goes down for a short restart, and keeps everything on its disk.',
          soFar: 'N3 goes down, and keeps everything on its disk.',
          label: 'N3 goes down',
          looksBeyond: true,
        },
        {
          when: { kind: 'lose', node: 'N3', type: 'remove_all' },
          text: '`remove_all` cannot reach N3 and skips it.',
          label: 'remove_all skips N3',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'A', type: 'remove_all', why: 'ok' },
          text: '`remove_all` returns ok, because every reachable node has removed its entries.',
          label: 'remove_all reports success',
          looksBeyond: true,
        },
        {
          when: { kind: 'restart', node: 'N3' },
          text: 'N3 restarts with the entries that it had when it stopped.',
          label: 'N3 restarts from its disk',
        },
        {
          when: { violated: 'ok-and-not-done' },
          text: prose`B finds the \`bike\`, which no call will now remove: A got ok, although its
            call never reached N3.`,
          soFar: 'B finds the `bike`: A got ok, although its call never reached N3.',
          label: 'bike has survived remove_all',
          looksBeyond: true,
        },
      ],
      otherwise: 'In this run N3 was up when the call arrived, and removed its entries too.',
    },
    {
      id: 'batch',
      title: 'non-atomic batch',
      kind: 'tempting',
      rule: 'The call is a batch, which updates one entry after the other, and no node fails.',
      ends: 'seen half done',
      expect: {
        'half-done': sometimes(60),
        'ok-and-not-done': holds,
        'everyone-is-answered': holds,
      },
      story: [
        {
          when: { kind: 'begin', node: 'A', type: 'run_batch' },
          text: 'A asks to paint the whole fleet blue, with one call of four operations.',
          label: 'A starts a batch of four',
        },
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'car' } },
          text: 'The `car` is blue, but the other three are not blue yet.',
          label: 'Only car is blue so far',
          looksBeyond: true,
        },
        half,
        {
          when: { kind: 'end', node: 'A', type: 'run_batch' },
          text: 'All four are blue now, and A gets its reply.',
          label: 'The batch is complete',
        },
      ],
      otherwise: 'In this run B read no red entry after it had read a blue one.',
    },
    {
      id: 'one-entry',
      title: 'all values in one entry',
      kind: 'fixed',
      rule: 'The whole fleet is one entry, and the call is a compare-and-swap.',
      ends: 'all or nothing',
      expect: { 'half-done': holds, 'ok-and-not-done': holds, 'everyone-is-answered': holds },
      story: [
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'fleet' } },
          text: 'The fleet turns blue in one step, because it is one entry on one node.',
          label: 'One CAS changes the fleet',
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: 'all blue' } },
          text: 'B sees an all-blue fleet, and the only other possible result was all red.',
          label: 'B sees all blue',
        },
        {
          when: { kind: 'end', node: 'B', type: 'get', data: { value: 'all red' } },
          text: 'B reads before the swap, and sees an all-red fleet.',
          label: 'B sees all red',
          looksBeyond: true,
        },
      ],
    },
  ],
};
