/** Further reading that several Raft lessons share. */
import type { Reading } from '../../../sim-core/lesson/lesson.ts';

const THESIS = 'https://github.com/ongardie/dissertation/blob';
const THESIS_COMMIT = '42841d17fe814dbc5d077428ba3fffb88fd91422';
const BLOG = 'https://github.com/jonhoo/thesquareplanet.com/blob';
const BLOG_COMMIT = '1029969689e42050102d0a021e16b8982db56b22';

/** The source files of Ongaro's thesis, by subject. */
const THESIS_FILES = {
  basics: `${THESIS_COMMIT}/basicraft/consensus.tex`,
  clients: '2996601b0eccaa5eb379353cfc1fca3f1ff1dd92/clients/clients.tex',
  membership: `${THESIS_COMMIT}/membership/availability.tex`,
  preVote: `${THESIS_COMMIT}/leaderelection/prevote.tex`,
  snapshots: `${THESIS_COMMIT}/compaction/memsnapshot.tex`,
} as const;

export function citeThesis(file: keyof typeof THESIS_FILES, section: string): Reading {
  return {
    title: `Ongaro, Consensus: Bridging Theory and Practice, “${section}”`,
    url: `${THESIS}/${THESIS_FILES[file]}`,
  };
}

export function citeStudentsGuide(section: string): Reading {
  return {
    title: `Gjengset, Students’ Guide to Raft, “${section}”`,
    url: `${BLOG}/${BLOG_COMMIT}/_posts/2016-03-16-students-guide-to-raft.md`,
  };
}
