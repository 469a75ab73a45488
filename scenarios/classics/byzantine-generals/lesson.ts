/** Lesson: Byzantine agreement. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { draws, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/byzantine-generals',
  concept: 'Byzantine agreement',
  alsoCalled: ['Byzantine generals', 'BFT', 'oral messages', '3f + 1', 'traitor'],
  theme: 'agreement',
  level: 'advanced',
  question: 'How many generals does it take to outvote one traitor?',
  setting: prose`Commander C orders his lieutenants (L1, L2 and so on) to attack or retreat. A
    lieutenant obeys the majority of the orders that he hears, and retreats after a tie.`,
  explanation: prose`With three generals, a lieutenant who hears two different orders cannot tell
    whether the commander or the other lieutenant lied. Even in synchronous rounds, tolerating f
    traitors without signatures takes at least 3f + 1 generals.`,
  reading: {
    title: 'Adrian Tam, Notes on The Byzantine Generals Problem',
    url: 'https://www.adrian.idv.hk/2018-08-13-lsp82-byzantine/',
  },
  source: {
    document: 'Accounts of Lamport, Shostak and Pease, The Byzantine Generals Problem (1982)',
    where: 'algorithm OM(1)',
  },
  faultModel,
  fix: {
    variant: 'four-generals',
    text: prose`With four generals, each lieutenant hears three values. A traitorous lieutenant is
      outvoted. If the commander is the traitor, all lieutenants hear the same three values.`,
  },
  text: [
    prose`Two conditions must hold: all loyal lieutenants agree, and they obey the commander if he
      is loyal. The diagram marks the traitors and their lies, which the generals cannot see.`,
    prose`This algorithm, OM(1), needs *synchronous rounds*: a loyal general’s message arrives
      within a known time, here 50 ms, and a missing message counts as retreat. With such rounds,
      signatures tolerate any number of traitors. Without such rounds, even a protocol with
      signatures needs 3f + 1 generals.`,
    prose`In the variant with three generals, compare seed 6 with seed 10. L1 receives the same
      messages in both runs, but the traitor differs. Breaking ties the other way only moves the
      failure to the other order.`,
  ],
  advice: 'Plan for 3f + 1 nodes if f of them may lie.',
  challenge: prose`Edit the protocol so that a tie means attack. Which order can the traitor now
    defeat?`,
  seed: 6,
  labels: { order: ['{v}'], relay: ['C said {v}', '{v}'] },
  variants: {
    'three-generals': [
      'tempting',
      'a loyal order is disobeyed',
      'Two lieutenants relay the order to each other, and one of the three generals is a traitor.',
    ],
    'no-relay': [
      'buggy',
      'the lieutenants disagree',
      'Three lieutenants hear only the commander, and one of the four generals is a traitor.',
    ],
    'two-traitors': [
      'tempting',
      'both conditions fail',
      'Three lieutenants relay the order, and two of the four generals are traitors.',
    ],
    'four-generals': [
      'fixed',
      'both conditions hold',
      'Three lieutenants relay the order, and one of the four generals is a traitor.',
    ],
  },
  story: [
    step(
      sends('order'),
      'The commander orders',
      'Commander C sends an order to each lieutenant, and tells {peer} to {v}.',
    ),
    step(
      draws('lie'),
      '{node} lies',
      '{node} is a traitor, and sends a different order than a loyal general would.',
    ),
    step(
      draws('flag'),
      '{node} decides',
      `{node} {text}, by the rule to obey the majority of the orders that he hears, and to retreat
        after a tie.`,
    ),
    step(
      { violated: 'loyal-lieutenants-agree' },
      'They disagree',
      '{node} is loyal and decides to {label}, unlike a loyal lieutenant before him.',
    ),
    step(
      { violated: 'a-loyal-commander-is-obeyed' },
      'A loyal order is disobeyed',
      '{node}, a loyal lieutenant, acts against the order of a loyal commander.',
    ),
  ],
});
