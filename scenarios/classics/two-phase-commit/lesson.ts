/** Lesson: Two-phase commit. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { draws, looksBeyond, marks, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/two-phase-commit',
  concept: 'Two-phase commit',
  alsoCalled: ['2PC', 'atomic commit', 'blocking', 'in doubt', 'distributed transaction'],
  theme: 'agreement',
  level: 'intermediate',
  question: 'What can a participant do when the coordinator is gone?',
  setting: prose`A coordinator asks participants P1, P2 and P3 to vote, and announces commit only if
    all vote yes. The coordinator crashes once.`,
  explanation: prose`A participant that has voted yes is in doubt: the others may have committed or
    aborted, so it must not decide alone. With a logged decision, a crash of the coordinator can
    block two-phase commit, but it cannot split the outcome.`,
  reading: {
    title: 'TLA+ examples, The Two-Phase Commit protocol',
    url: 'https://github.com/tlaplus/Examples/blob/c8c915939720cb382af2da296c1fb1a8e690ee97/specifications/transaction_commit/TwoPhase.tla',
  },
  source: {
    document: 'Gray and Lamport, Consensus on Transaction Commit',
    where: 'its specification TwoPhase',
  },
  faultModel,
  fix: {
    variant: 'log-and-resend',
    text: prose`A log prevents a split outcome, but it does not cure blocking. Here the coordinator
      restarts, and resends its logged decision, or abort, until all acknowledge it. Participants
      stay in doubt while it is down.`,
  },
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
  seed: 1,
  tradeOffs: ['all-decide'],
  messages: ['prepare', 'vote', 'decision'],
  labels: {
    prepare: ['prepare'],
    vote: ['{yes=yes}yes', '{yes=no}no'],
    decision: ['{outcome}'],
    ack: ['ack'],
  },
  variants: {
    'coordinator-stays-down': [
      'correct',
      'participants wait forever',
      'It logs its decision but never restarts, and participants that have voted yes wait for it.',
    ],
    'no-log': [
      'buggy',
      'the outcome is split',
      'It keeps its decision in memory only, and announces abort when it restarts.',
    ],
    'abort-on-timeout': [
      'tempting',
      'the outcome is split',
      'It logs its decision and restarts, but a participant aborts 30 ms after voting yes.',
    ],
    'log-and-resend': [
      'fixed',
      'all decide alike',
      'It logs its decision, restarts, and resends the decision until all acknowledge it.',
    ],
  },
  story: [
    step(
      draws('span start'),
      'A yes vote: in doubt',
      '{node} votes yes, which is a promise to commit if it is asked to.',
    ),
    step(
      { kind: 'crash', node: 'coordinator' },
      'The coordinator crashes',
      'The coordinator crashes, and loses all that it holds only in memory.',
    ),
    step(
      { kind: 'restart', node: 'coordinator' },
      'It restarts',
      `The coordinator restarts, and announces abort unless a decision to commit has survived the
        crash, which requires a log.`,
    ),
    step(
      sends('decision'),
      'It sends {outcome}',
      'The coordinator announces the outcome: {outcome}.',
    ),
    step(sends('vote', { nth: 3 }), '{node} votes {yes}', '{node} casts the third vote: {yes}.'),
    {
      ...step(
        { violated: 'all-decide-alike' },
        'The outcome is split',
        '{commit.node} has committed, but {abort.node} has aborted.',
      ),
      earlier: { commit: marks('commit'), abort: marks('abort') },
    },
    looksBeyond({
      ...step(
        { violated: 'all-decide' },
        'Blocked forever',
        '{voter.node} has voted yes, and never learns the outcome.',
      ),
      earlier: { voter: draws('span start') },
    }),
  ],
});
