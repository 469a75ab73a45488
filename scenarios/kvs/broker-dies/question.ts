/** Is a page in the store whose client was told of an error? */
import { apart, saidIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { commits } from '../moments.ts';

export const question: Question = {
  // In the other, A notices nothing.
  variants: ['interior', 'mid-commit'],
  stop: (run) => (momentsOf(run).failed ? run.first({ kind: 'begin', node: 'A' }) : null),

  ask: () => ({
    text: prose`A’s pages go to the store through rank 1, which will soon die. For one page, A
      will be told of an error. Will that page be in the store then?`,
    choices: [
      { text: 'no', because: 'An error means that it failed.' },
      { text: 'yes', because: 'It may have got through before.' },
      { text: 'half of it', because: 'It was cut off in the middle.' },
    ],
  }),

  tell(run) {
    const { failed, page, stored, crash, way } = momentsOf(run);
    const by = apart(stored, crash);
    const before = by === '0 ms' ? 'just' : by;
    return {
      right: stored ? 1 : 0,
      happened: `A’s *${page}* ${stored ? 'was' : 'was not'} in the store.`,
      because: stored
        ? prose`It had got there ${
            stored.index < (crash?.index ?? 0) ? `${before} before rank 1 died` : 'all the same'
          }. Only the answer was lost, and A was told that its connection broke.`
        : way === 0
          ? 'A wrote it when rank 1 was dead already.'
          : prose`It was lost on its way, with rank 1. A was told that its connection broke: just
            what it would have been told otherwise.`,
      decides: stored ?? crash,
      label: stored ? 'the page is stored' : 'rank 1 dies first',
      shows: failed,
      measure: way,
    };
  },

  often: {
    ask: 'In how many of 100 runs is the page in the store, in spite of the error?',
    counts: [1],
    yes: 'had it in the store',
    no: 'had lost it',
    by: { title: 'How many brokers the page had reached when rank 1 died', unit: 'times' },
  },
};

/** The first of A's pages that ends with an error, and how far it came. */
function momentsOf(run: Played) {
  const failed = run.first({
    kind: 'end',
    node: 'A',
    type: 'commit',
    data: { error: 'ECONNRESET' },
  });
  const begins = run
    .all({ kind: 'begin', node: 'A' })
    .findLast(({ index }) => index < (failed?.index ?? 0));
  const page = saidIn(begins ?? null, 'value');
  const isMeant = ({ index }: TraceEvent) => {
    return index > (begins?.index ?? 0) && index < (failed?.index ?? 0);
  };
  const stored = run.all(commits({ key: 'A', value: page })).find(isMeant) ?? null;
  const reached = ['rank3', 'rank1'].filter((node, place) => {
    const peer = place === 0 ? 'A' : 'rank3';
    return run
      .all({ kind: 'deliver', node, peer })
      .some((event) => isMeant(event) && isPage(event));
  });
  return {
    failed,
    page,
    stored,
    crash: run.first({ kind: 'crash', node: 'rank1' }),
    way: reached.length + (stored ? 1 : 0),
  };
}

function isPage({ type }: TraceEvent): boolean {
  return type === 'kvs.commit' || type === 'kvs.relaycommit';
}
