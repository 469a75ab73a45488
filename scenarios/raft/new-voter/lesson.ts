/** A fourth server that has no log yet, and one of the old three that dies. */
import {
  A_COMMAND_COMMITS,
  NOTHING_COMMITS_MEANWHILE,
  SAFETY,
  STILL_ANSWERS,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const added: Beat = {
  when: { kind: 'begin', node: 'O' },
  text: 'O adds S4 to the three servers. Its disk is empty, and its connection is slow.',
};

/** @param text what S1 does first */
function asked(text: string): Beat {
  return { when: { kind: 'deliver', node: 'S1', type: 'AddServer' }, text };
}

const arrived = { kind: 'fact', type: 'appended', node: 'S4' } as const;

/** @param text who is left, while S4 has nothing */
function dies(text: string): Beat {
  return { when: { kind: 'crash', node: 'S3' }, unless: arrived, text };
}

const diesLate: Beat = {
  when: { kind: 'crash', node: 'S3', after: arrived },
  text: 'S3 dies. S4 has the log by now, so three of four are left.',
};

const always = { ...safe, 'still-answers': holds, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/new-voter',
  title: 'A fourth server',
  alsoCalled: ['learner', 'non-voting member', 'add a server', 'availability gap', 'catch up'],
  theme: 'consensus',
  question: 'A cluster gets one more server. Can it bear a failure at once?',
  source: raftThesis('Section 4.2.1'),
  text: [
    prose`With three servers a majority is two, so one may die. With four it is three, and one may
      die as well. But a server that has just been added does not have the log, and cannot take a
      new entry before it has all that come before it. Until then the cluster is really three
      servers that *all* have to be there.`,
    prose`So a new server is a *learner* first: it gets the log, and counts in no majority. Only
      when it has caught up does it become a voter.`,
    prose`In Raft the leader sees to that in rounds. A round is over when the new server has what
      was in the log when the round began. Each is shorter than the one before, and after ten of
      them there is hardly anything left to send.`,
  ],
  advice: prose`Raft introduces an additional phase before the configuration change, in which a new
    server joins the cluster as a non-voting member.`,
  challenge: prose`Let S3 die later. How long does the cluster depend on all three of its old
    servers?`,
  goal: {
    variant: 'a-voter-at-once',
    by: { dies: [400, 1000] },
    keeps: ['nothing-commits-meanwhile'],
    why: prose`S4 had the log before S3 died. With S1 and S2 that makes three of four.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'dies',
      title: 'S3 dies later, by',
      unit: 'ms',
      least: 0,
      most: 1000,
      usual: 0,
    },
  ],
  picture: {
    messages: ['AddServer', 'AppendEntries', 'ClientRequest', 'ClientReply'],
    holds: [{ name: 'voters', part: 'raft', path: ['configuration', 'voters'], nodes: ['S1'] }],
  },
  claims: [NOTHING_COMMITS_MEANWHILE, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'a-voter-at-once',
      title: 'a voter at once',
      ends: 'all wait for it',
      expect: { ...always, 'nothing-commits-meanwhile': breaks },
      story: [
        added,
        asked(prose`S1 appends the new configuration at once. From now on there are four voters, and
          a majority of four is three.`),
        dies(prose`S3 dies. Three of the four voters are left. One of them is S4, and the log is
          still on its way there.`),
        { when: arrived, text: 'The first entries reach S4.' },
        diesLate,
        {
          when: { violated: 'nothing-commits-meanwhile' },
          text: prose`Only now is A’s write committed. It was on S1 and S2 long ago, and had to wait
            for S4.`,
        },
      ],
    },
    {
      id: 'a-learner-first',
      title: 'a learner first',
      ends: 'no gap',
      expect: { ...always, 'nothing-commits-meanwhile': holds },
      story: [
        added,
        asked(prose`S1 sends S4 the log, and changes nothing else yet. There are still three voters,
          and a majority of three is two.`),
        dies('S3 dies. S1 and S2 are two of three, and go on without it.'),
        { when: arrived, text: 'The first entries reach S4.' },
        diesLate,
        {
          when: { kind: 'end', node: 'O', why: 'ok' },
          text: 'S4 has caught up, and is a voter from now on.',
        },
      ],
    },
  ],
};
