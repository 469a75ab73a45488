/** The Raft family: its lessons, sources and display names. */
import type { Family } from '../../sim-core/run/family.ts';
import { DOCUMENT } from '../ring/document.ts';
import { RAFT_SAYS, RAFT_STEPS } from '../raft-words.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'raft',
  title: 'Raft',
  about: 'Consensus as in Figure 2 of the paper, plus the extensions in the thesis.',
  place: 3,
  documents: [
    'Ongaro and Ousterhout, Raft (extended version, 2014)',
    'Ongaro, Consensus: Bridging Theory and Practice (2014)',
    DOCUMENT,
    'Gjengset, Students’ Guide to Raft (2016)',
    'etcd, issue 20418 (2025)',
  ],
  lessons: LESSONS,
  protocols: ['raft', 'program'],
  guide: {
    words: { of: [], says: RAFT_SAYS },
    steps: RAFT_STEPS,
    transport: ['heartbeat', 'lease'],
    claims: {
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
      'its-client-is-told-nothing': 'The minority’s client got no reply during the partition',
      'committed-while-walled-off': 'An entry was committed without a majority',
      'two-leaders-in-a-term': 'Two servers were leader in one term',
      'refused-by-own-lock': 'A client was denied a lock that it holds',
      'applied-twice': 'A command was executed twice',
      'committed-entry-overwritten': 'A committed entry was overwritten',
      'same-log-other-state': 'Servers with the same log were in different states',
      'executed-twice': 'A step was executed twice',
      'result-recorded-twice': 'A job got two results',
      'no-leader-for-long': 'There was no leader for 100 ms or longer',
      'healthy-leader-deposed': 'A healthy leader was deposed',
      'no-leader-lasts': 'Elections never ended',
      'leads-for-ever-without-a-majority': 'A leader without a majority never stepped down',
      'commits-with-broken-connections': 'No more commands were committed',
      'answered-for-another-command': 'A client got an ack for another client’s command',
      'read-older-than-acknowledged': 'A client read a stale value',
      'committed-on-both-sides': 'Both sides of the partition committed commands',
      'nothing-commits-meanwhile': 'Commits stalled until the new server caught up',
    },
  },
};
