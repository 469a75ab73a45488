/** Family definition: the textbook algorithms, each written with the public API. */
import type { Family } from '../../sim-core/lesson/family.ts';
import { OWN_CLAIM_SOURCE } from '../../sim-core/lesson/protocol-names.ts';
import { INTRODUCTIONS } from './introductions.ts';
import { LESSONS } from './lessons.ts';
import { CORRECTIONS, FORMER_LESSONS } from './corrections.ts';

/** A claim's id comes from its name, and its sentence is that name with a full stop. */
const CLAIM_NAMES = LESSONS.flatMap(({ claims }) => claims)
  .filter(({ source }) => source === OWN_CLAIM_SOURCE)
  .map(({ name, sentence }) => [name, sentence.slice(0, -1)]);

/** Flags whose text continues a sentence about their node. */
const ACTIONS = [
  'attacks',
  'retreats',
  'waits',
  'stops',
  'ships',
  'goes home',
  'is aborted',
  'commits',
  'aborts',
  'logs commit',
  'logs abort',
  'chooses commit',
  'chooses abort',
];

export const FAMILY: Family = {
  id: 'classics',
  title: 'Classic algorithms',
  about: 'The algorithms of a university course, each in one short file that you can edit.',
  declaresEvents: true,
  hasStrictRates: true,
  documents: [...new Set(LESSONS.map(({ source }) => source.document))],
  lessons: LESSONS,
  introductions: INTRODUCTIONS,
  themes: [
    {
      theme: 'time',
      title: 'Clocks, order and snapshots',
      about: 'Processes order their events without a shared clock.',
    },
    {
      theme: 'replication',
      title: 'Replication and consistency',
      about: 'Several copies of the data must look like one, or at least converge.',
    },
    {
      theme: 'agreement',
      title: 'Agreement and transactions',
      about: 'Nodes reach one decision despite lost messages, crashes and lies.',
    },
  ],
  protocols: [],
  corrections: CORRECTIONS,
  formerLessons: FORMER_LESSONS,
  guide: {
    words: { isLiteral: true },
    bookkeeping: {
      participant: ['nextVote'],
      device: ['hasSynced', 'sent'],
      process: ['sent', 'hasRestarted'],
      bank: ['sent'],
      client: ['done'],
      replica: ['newest', 'seen', 'toCall'],
    },
    exemptions: {
      'every-post-is-delivered': 'crashed users are exempt',
      'the-replicas-agree': 'crashed replicas are exempt',
      'the-last-edit-wins': 'edits that are lost or that a crash erases are exempt',
    },
    steps: {
      calls: { propose: 'proposal', remove: 'removal' },
      results: { remove: ['succeeds'] },
      facts: {
        marked: '{name}',
        'marked promises': 'makes its first promise',
        'marked attack': 'decides to attack',
        'marked retreat': 'decides to retreat',
        'marked wait': 'decides to wait',
        'marked send': 'gives a send the timestamp {value}',
        'marked receive': 'gives a receive the timestamp {value}',
        'marked posted': 'posts {value}',
        'marked screen': 'shows the posts {value}',
        'marked choose': 'chooses the timestamp {value}',
        'marked reply': 'reports the commit with timestamp {value}',
        'marked finished': 'finishes its calls',
        'marked add': 'adds {value}',
        'marked remove': 'removes {value}',
        'marked store': 'stores x',
        'marked delete': 'deletes x',
        'marked keeps': 'keeps edit {value}',
        'marked discards': 'discards edit {value}',
        'marked balance': '',
        'marked report': 'reports {value} for the snapshot',
        'marked yes': 'votes yes',
        'marked no': 'votes no',
        'marked commit': 'commits',
        'marked abort': 'aborts',
        ...Object.fromEntries(ACTIONS.map((name) => [`drawn ${name}`, name])),
        'marked HLC minus local clock': '',
        'marked ships': '',
        'drawn stays': 'stays on call',
        'drawn x is back': 'stores x again',
        'drawn x is chosen': 'learns that x is chosen',
        'drawn y is chosen': 'learns that y is chosen',
        'drawn payment reversed': 'switches to a chain without the payment',
        'drawn dawn': 'sees the dawn',
        'drawn snapshot': 'records its balance for the snapshot',
      },
    },
    claims: Object.fromEntries(CLAIM_NAMES),
    guarantees: {
      agreement: 'At most one value is chosen',
      'external-consistency':
        'A transaction that starts after another commits has a later timestamp',
      'causal-q1-before-its-answer': 'The first question appears before the posts that follow it',
    },
    happened: {
      linearizable: 'The history is not linearizable',
      'sequentially-consistent': 'The history is not sequentially consistent',
      'causally-consistent': 'The history is not causally consistent',
    },
  },
};
