/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import { DOCUMENT } from '../ring/document.ts';
import { RAFT_SAYS, RAFT_STEPS } from '../raft-words.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'raft',
  title: 'Raft',
  about: 'Consensus after Figure 2 of the paper, and all that the thesis adds to it.',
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
      'its-client-was-not-told-ok': 'the client behind the wall was not told ok',
      'it-is-forgotten': 'the entry from behind the wall is deleted',
      'still-answers': 'the cluster still answers',
      'commits-with-broken-connections': 'commands are committed all the same',
    },
    happened: {
      'split-vote': 'a split vote',
      'committed-entry-lost': 'A committed entry was lost',
      'its-client-is-told-nothing': 'While the wall stood, the client behind it was told nothing',
      'committed-while-walled-off': 'An entry was committed without a majority',
      'two-leaders-in-a-term': 'Two servers led in one term',
      'refused-by-own-lock': 'A client was refused a lock that it has',
      'applied-twice': 'A command was carried out twice',
      'committed-entry-overwritten': 'A committed entry was overwritten',
      'same-log-other-state': 'Servers with the same log were in different states',
      'executed-twice': 'A step was done twice',
      'result-recorded-twice': 'A job got two results',
      'no-leader-for-long': 'For 100 ms or longer no server led',
      'healthy-leader-deposed': 'A healthy leader was deposed',
      'no-leader-lasts': 'Elections without end',
      'leads-for-ever-without-a-majority': 'A leader without a majority led for ever',
      'commits-with-broken-connections': 'No more commands were committed',
      'answered-for-another-command': 'A client was told ok for another’s command',
      'read-older-than-acknowledged': 'A client read what was there before the last write',
      'committed-on-both-sides': 'Both sides of the wall committed commands',
      'nothing-commits-meanwhile': 'All waited for the new server',
    },
  },
};
