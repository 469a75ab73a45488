/** The Raft family: its lessons, sources and display names. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { DOCUMENT } from '../ring/document.ts';
import { RAFT_SAYS, RAFT_STEPS, RAFT_TIMERS, RAFT_VALUES } from '../raft-words.ts';
import { FAULT_MODEL } from './fault-model.ts';
import { LABELS } from './labels.ts';
import { introduction } from './introduction.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'raft',
  title: 'Raft',
  about: 'Consensus as in Figure 2 of the paper, plus the extensions in the thesis.',
  place: 3,
  declaresEvents: true,
  hasStrictRates: true,
  documents: [
    'Ongaro and Ousterhout, Raft (extended version, 2014)',
    'Ongaro, Consensus: Bridging Theory and Practice (2014)',
    DOCUMENT,
    'Gjengset, Students’ Guide to Raft (2016)',
    'etcd, issue 20418 (2025)',
  ],
  lessons: LESSONS,
  introductions: [introduction],
  faultModel: FAULT_MODEL,
  protocols: ['raft', 'program'],
  guide: {
    lanes: {
      O: 'operator',
      P: 'operator',
      Operator: 'operator',
      operator: 'operator',
      Master: 'scheduler',
    },
    words: {
      of: [],
      states: { thinking: '', done: '', preCandidate: 'pre-candidate' },
      says: RAFT_SAYS,
      timers: RAFT_TIMERS,
      values: RAFT_VALUES,
    },
    labels: LABELS,
    steps: RAFT_STEPS,
    transport: ['heartbeat', 'lease'],
    claims: {
      'a-command-commits': 'a command is committed',
      'one-leader': 'a leader is elected',
      'no-leader': 'there is no leader',
      'leader-append-only': 'a leader only appends to its log',
      'log-matching': 'the logs match',
      'leader-completeness': 'every leader has all committed entries',
      'its-client-was-not-told-ok': 'the minority’s client gets no ack',
      'it-is-forgotten': 'the minority’s entry is deleted',
      'still-answers': 'the cluster still responds',
      'commits-with-broken-connections': 'commands commit despite broken links',
    },
    happened: {
      'split-vote': 'A vote was split',
      'committed-entry-lost': 'A committed entry was lost',
      'its-client-is-told-nothing':
        'The minority’s client was left without a reply during the partition',
      'committed-while-walled-off': 'The minority’s entry was committed during the partition',
      'two-leaders-in-a-term': 'Two servers were leader in one term',
      'refused-by-own-lock': 'A client was denied a lock that it holds',
      'applied-twice': 'A command was executed twice',
      'committed-entry-overwritten': 'A committed entry was overwritten',
      'same-log-other-state': 'Servers with the same log were in different states',
      'executed-twice': 'A step was executed twice',
      'result-recorded-twice': 'A job got two results',
      'no-leader-for-long': 'There was no leader for 100 ms or longer',
      'healthy-leader-deposed': 'A healthy leader was deposed',
      'no-leader-lasts': 'No leader lasted after the links broke',
      'leads-for-ever-without-a-majority': 'A leader that could not commit stayed on',
      'commits-with-broken-connections': 'No new command was executed after the last break',
      'answered-for-another-command':
        'A client got an ack for a command that had not been executed',
      'read-older-than-acknowledged': 'A client read a stale value',
      'committed-on-both-sides': 'Both sides of the partition committed commands',
      'nothing-commits-meanwhile': 'Commits had to wait for the new server',
    },
    didNotHappen: {
      'split-vote': 'No vote was split',
      'committed-entry-lost': 'No committed entry was lost',
      'its-client-is-told-nothing': 'The minority’s client got a reply',
      'committed-while-walled-off': 'No entry was committed without a majority',
      'two-leaders-in-a-term': 'No term had two leaders',
      'refused-by-own-lock': 'No request was denied a lock that it had taken',
      'applied-twice': 'No command was executed twice',
      'committed-entry-overwritten': 'No committed entry was overwritten',
      'same-log-other-state': 'Servers with the same log never differed in state',
      'executed-twice': 'No step was executed twice',
      'result-recorded-twice': 'No job got two results',
      'no-leader-for-long': 'The cluster was never without a leader for 100 ms',
      'healthy-leader-deposed': 'No healthy leader was deposed',
      'no-leader-lasts': 'There were no endless elections',
      'leads-for-ever-without-a-majority': 'No leader stayed on without a majority',
      'answered-for-another-command': 'No client got an ack for another client’s command',
      'read-older-than-acknowledged': 'No client read a stale value',
      'committed-on-both-sides': 'The sides of the partition committed no rival commands',
      'nothing-commits-meanwhile': 'No commit had to wait for the new server',
    },
  },
};
