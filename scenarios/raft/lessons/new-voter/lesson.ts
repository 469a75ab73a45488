/** New voter: a fourth server joins with an empty log, and one of the original three crashes. */
import {
  A_COMMAND_COMMITS,
  NOTHING_COMMITS_MEANWHILE,
  SAFETY,
  STILL_ANSWERS,
} from '../../protocol/claims/claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { matchReplication } from '../patterns.ts';
import { citeThesis } from '../readings.ts';
import { raftThesis, safe } from '../safe.ts';

const added: Beat = {
  when: { kind: 'begin', node: 'O' },
  text: prose`Operator O asks the cluster of three to add S4, which has an empty disk and a slow
    connection.`,
  label: 'S4 joins with an empty log',
};

/** @param text what S1 does first */
function addRequested(label: string, text: string): Beat {
  return { when: { kind: 'deliver', node: 'S1', type: 'AddServer' }, text, label };
}

const arrived = { kind: 'fact', type: 'appended', node: 'S4' } as const;

/** @param text which servers remain while S4's log is still empty */
function crashesEarly(label: string, text: string): Beat {
  return { when: { kind: 'crash', node: 'S3' }, unless: arrived, text, label, looksBeyond: true };
}

const logArrives: Beat = {
  when: arrived,
  text: 'The first entries reach S4.',
  label: 'The log arrives slowly',
};

const crashesLate: Beat = {
  when: { kind: 'crash', node: 'S3', after: arrived },
  text: 'S3 crashes, but S4 has the older entries by now, and three of four servers remain.',
  label: 'S3 crashes: 3 of 4 remain',
  looksBeyond: true,
};

const always = { ...safe, 'still-answers': holds, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/new-voter',
  title: 'A fourth server',
  concept: 'Learners (non-voting members)',
  alsoCalled: ['learner', 'non-voting member', 'add a server', 'availability gap', 'catch up'],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 are a Raft cluster, and A is a client that keeps writing. Operator O adds
    a fourth server, S4, which has an empty log and a slow connection.`,
  explanation: prose`A new voter raises the majority at once, from two of three to three of four,
    but cannot acknowledge a new entry until it has all the earlier ones. Until it has caught up,
    one failure stalls the cluster. A learner catches up before it counts.`,
  reading: citeThesis('membership', 'Catching up new servers'),
  fix: {
    variant: 'a-learner-first',
    text: prose`S4 now joins as a learner, which receives the log but does not count towards a
      majority. S1 and S2 remain two of three and keep committing, and S4 becomes a voter only once
      it has caught up.`,
  },
  question:
    'A fourth server joins a cluster of three. Can the cluster tolerate a failure right away?',
  source: raftThesis('Section 4.2.1'),
  text: [
    prose`With three servers a majority is two, so one server may crash. With four servers a
      majority is three, so again one may crash. But a newly added server does not have the log, and
      cannot accept a new entry until it has all the earlier ones. Until then, the cluster is really
      three servers that must *all* be up.`,
    prose`So a new server starts as a *learner*: it receives the log but does not count towards any
      majority. The learner becomes a voter only once it has caught up.`,
    prose`In Raft the leader sends the log to the learner in rounds. A round ends when the new
      server has every entry that was in the log at the start of the round. Each round is shorter
      than the last, and after ten there is hardly anything left to send.`,
  ],
  advice: prose`Raft introduces an additional phase before the configuration change, in which a new
    server joins the cluster as a non-voting member.`,
  challenge: prose`Crash S3 later. For how long does the cluster depend on all three original
    servers?`,
  goal: {
    variant: 'a-voter-at-once',
    by: { dies: [400, 1000] },
    keeps: ['nothing-commits-meanwhile'],
    why: prose`S4 had the log before S3 crashed. S1, S2 and S4 are three of four servers, which is a
      majority.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'dies',
      title: 'Delay S3’s crash by',
      unit: 'ms',
      least: 0,
      most: 1000,
      usual: 0,
    },
  ],
  picture: {
    messages: ['AddServer'],
    holds: [{ name: 'voters', part: 'raft', path: ['configuration', 'voters'], nodes: ['S1'] }],
  },
  claims: [NOTHING_COMMITS_MEANWHILE, STILL_ANSWERS, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'a-voter-at-once',
      title: 'new server votes at once',
      kind: 'buggy',
      rule: prose`This Raft skips the catch-up phase: S4 counts as a voter as soon as the leader
        gets the request to add it.`,
      ends: 'commits stall',
      expect: { ...always, 'nothing-commits-meanwhile': breaks },
      story: [
        added,
        addRequested(
          'A majority is now 3 of 4',
          prose`S1 appends the new configuration at once, so there are now four voters, and a
            majority of four is three.`,
        ),
        crashesEarly(
          'S3 crashes: S4 is needed',
          prose`S3 crashes and leaves three of the four voters, but one of them is S4, which is
            still waiting for the log.`,
        ),
        logArrives,
        crashesLate,
        {
          when: { violated: 'nothing-commits-meanwhile' },
          text: prose`Only now is A’s write committed: it reached S1 and S2 long ago, but had to
            wait for S4.`,
          label: 'A’s write waited for S4',
          messages: [
            { kind: 'deliver', type: 'ClientRequest', after: { kind: 'begin', node: 'O' } },
            ...matchReplication({ index: 12, term: 1 }, ['S2', 'S4']),
            { kind: 'send', peer: 'A', type: 'ClientReply', after: arrived },
          ],
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'a-learner-first',
      title: 'learner first',
      kind: 'fixed',
      rule: prose`This is Raft with a catch-up phase: S4 receives the log as a learner, and counts
        as a voter only once it has caught up, which may be very soon.`,
      ends: 'no gap',
      expect: { ...always, 'nothing-commits-meanwhile': holds },
      story: [
        added,
        addRequested(
          'A majority is still 2 of 3',
          prose`S1 only sends S4 the log for now, so there are still three voters, and a majority of
            three is two.`,
        ),
        crashesEarly(
          'S3 crashes: S1, S2 suffice',
          'S3 crashes, but S1 and S2 are two of three and continue without it.',
        ),
        logArrives,
        crashesLate,
        {
          when: { kind: 'end', node: 'O', why: 'ok' },
          text: 'O learns that S4 has caught up and is now a voter.',
          label: 'S4 caught up, now a voter',
        },
      ],
    },
  ],
};
