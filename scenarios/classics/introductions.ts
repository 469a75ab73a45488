/** How Paxos and two-phase commit work, with one proposal and one transaction. */
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';
import type { Introduction } from '../../sim-core/lesson/introduction.ts';
import { prose } from '../shared/vocabulary.ts';

const paxos: Introduction = {
  title: 'Paxos',
  scope: 'classics/paxos',
  setting: prose`Acceptors A1, A2 and A3 must choose one value, and the learner counts their
    acceptances. P1 and P2 may propose values. In this run only P1 does.`,
  summary: prose`A proposer needs a majority twice: first promises, and then acceptances. Any two
    majorities share an acceptor, so a later proposer hears of a chosen value and proposes it
    again.`,
  run: {
    scenario: 'classics/paxos',
    variant: 'distinguished-proposer',
    seed: 2554,
    parameters: {},
  },
  story: [
    {
      when: { kind: 'send', type: 'prepare', node: 'P1', data: { ballot: 1 } },
      text: 'Phase 1: P1 picks ballot 1, and sends *prepare* to A1, A2 and A3.',
      label: 'P1 prepares ballot 1',
      messages: matchThree('prepare'),
    },
    {
      when: { kind: 'deliver', type: 'promise', node: 'P1', nth: 2 },
      text: prose`A2 and A3, a majority, promise to accept no ballot below 1 and report no accepted
        value, so P1 may propose its own.`,
      messages: matchThree('promise'),
    },
    {
      when: { kind: 'send', type: 'accept', node: 'P1', data: { ballot: 1, value: 'x' } },
      text: 'Phase 2: P1 asks A1, A2 and A3 to accept *x* in ballot 1.',
      label: 'P1 proposes x',
      messages: matchThree('accept'),
    },
    {
      when: { kind: 'fact', type: 'drawn', node: 'learner', data: { text: 'x is chosen' } },
      text: prose`A1 and A2 have promised no higher ballot, so they accept *x* and tell the learner,
        and since they are a majority, *x* is chosen.`,
      messages: ['A1', 'A2'].map((node) => ({ kind: 'send', type: 'accepted', node })),
    },
    {
      when: { kind: 'deliver', type: 'chosen', node: 'P1' },
      text: 'The learner tells P1 that *x* is chosen, and no later ballot can replace it.',
      label: 'P1 is done',
    },
  ],
};

const twoPhaseCommit: Introduction = {
  title: 'Two-phase commit',
  scope: 'classics/two-phase-commit',
  setting: prose`Participants P1, P2 and P3 each hold part of a transaction. Either all must commit
    it, or all must abort it. The coordinator decides which.`,
  summary: prose`The coordinator commits only if every participant votes yes. Between its yes and
    the decision, a participant is in doubt and depends on the coordinator.`,
  run: {
    scenario: 'classics/two-phase-commit',
    variant: 'log-and-resend',
    seed: 4,
    parameters: {},
  },
  picture: { messages: ['prepare', 'vote', 'decision', 'ack'] },
  story: [
    {
      when: { kind: 'send', type: 'prepare', node: 'coordinator' },
      text: prose`Phase 1: the coordinator sends *prepare* to ask P1, P2 and P3 whether they can
        commit.`,
      label: 'Asks for votes',
      messages: matchThree('prepare'),
    },
    {
      when: { kind: 'deliver', type: 'vote', data: { yes: true }, nth: 2 },
      text: prose`P2, P1 and P3 vote yes, which is a promise to commit if asked, so each is now in
        doubt and may not decide alone.`,
      label: 'Votes arrive',
      messages: matchThree('vote'),
    },
    {
      when: { kind: 'fact', type: 'drawn', node: 'coordinator', data: { text: 'logs commit' } },
      text: prose`Phase 2: the coordinator has all three votes, so it writes *commit* to its log and
        then sends that decision to P1, P2 and P3.`,
      messages: matchThree('decision'),
    },
    {
      when: { kind: 'fact', type: 'drawn', data: { text: 'commits' }, nth: 3 },
      text: 'P3, P2 and P1 commit as the decision reaches them, and are no longer in doubt.',
    },
    {
      when: { kind: 'deliver', type: 'ack', node: 'coordinator', nth: 3 },
      text: 'The coordinator has an ack from P3, P1 and P2, so it need not resend the decision.',
      label: 'Done',
      messages: matchThree('ack'),
    },
  ],
};

export const INTRODUCTIONS: readonly Introduction[] = [paxos, twoPhaseCommit];

function matchThree(type: string): Pattern[] {
  return [1, 2, 3].map((nth) => ({ kind: 'send', type, nth }));
}
