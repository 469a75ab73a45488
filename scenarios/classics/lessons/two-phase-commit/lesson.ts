/** Lesson: Two-phase commit. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/two-phase-commit',
  alsoCalled: ['2PC', 'atomic commit', 'blocking', 'in doubt', 'distributed transaction'],
  theme: 'agreement',
  level: 'intermediate',
  question: 'What can a participant do when the coordinator is gone?',
  reading: {
    title: 'TLA+ examples, The Two-Phase Commit protocol',
    url: 'https://github.com/tlaplus/Examples/blob/c8c915939720cb382af2da296c1fb1a8e690ee97/specifications/transaction_commit/TwoPhase.tla',
  },
  source: {
    document: 'Gray and Lamport, Consensus on Transaction Commit',
    where: 'its specification TwoPhase',
  },
  faultModel,
  text: [
    prose`The bars show the time *in doubt*, during which a real participant holds its locks. A
      timeout cannot end it safely, because the decision to commit may be on its way.`,
    prose`The coordinator’s log write is the moment of commit. A participant logs its vote before it
      replies, so it is still in doubt after a restart.`,
    prose`*Coordinator stays down* and *log and resend* run the same code, and only the fault
      differs. A participant could also ask the others, which helps if one knows the outcome or has
      not voted. If all are in doubt, they still block. To avoid that, replicate the decision with a
      consensus protocol such as Paxos.`,
  ],
  advice: 'Log the decision before you send it, and never let a prepared participant decide alone.',
  challenge: prose`Edit the fixed protocol so that a restarted coordinator without a decision
    commits. Which claim fails?`,
  tradeOffs: ['all-decide'],
  labels: {
    prepare: ['prepare'],
    vote: ['{yes=yes}yes', '{yes=no}no'],
    decision: ['{outcome}'],
    ack: ['ack'],
  },
});
