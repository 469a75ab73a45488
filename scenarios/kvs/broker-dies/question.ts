/** Question: is a page stored even though its commit returned an error? */
import { formatGap, getField, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { commits } from '../patterns.ts';

export const question: Question = {
  // In the omitted variant, `leaf`, A gets no error.
  variants: ['interior', 'mid-commit'],
  stop: (run) => (findKeyEvents(run).failed ? run.first({ kind: 'begin', node: 'A' }) : null),

  ask: () => ({
    text: prose`A’s pages reach the store through rank 1, which is about to crash. A will get an
      error for one page. Will that page be in the store at that point?`,
    choices: [
      { text: 'no', because: 'An error means that the write failed.' },
      { text: 'yes', because: 'The page may have got through before the crash.' },
      { text: 'half of it', because: 'The write was cut off halfway.' },
    ],
  }),

  tell(run) {
    const { failed, page, stored, crash, way: hops } = findKeyEvents(run);
    const gap = formatGap(stored, crash);
    const before = gap === '0 ms' ? 'just' : gap;
    return {
      right: stored ? 1 : 0,
      happened: `A’s *${page}* ${stored ? 'was' : 'was not'} in the store.`,
      because: stored
        ? prose`The page reached the store
          ${stored.index < (crash?.index ?? 0) ? `${before} before rank 1 crashed` : 'anyway'}. Only
          the response was lost, and A got a connection error.`
        : hops === 0
          ? 'A wrote it after rank 1 had crashed.'
          : prose`It was lost in transit when rank 1 crashed. A got a connection error, the same
            error as if the page had been stored.`,
      decides: stored ?? crash,
      label: stored ? 'the page is stored' : 'rank 1 crashes first',
      shows: failed,
      measure: hops,
    };
  },

  often: {
    ask: 'In how many of 100 runs is the page stored despite the error?',
    counts: [1],
    yes: 'stored the page',
    no: 'lost the page',
    by: { title: 'Brokers that the page had reached when rank 1 crashed', unit: 'times' },
  },
};

/** Finds A's first commit that ends in an error, and how many brokers its page reached. */
function findKeyEvents(run: RunHistory) {
  const failed = run.first({
    kind: 'end',
    node: 'A',
    type: 'commit',
    data: { error: 'ECONNRESET' },
  });
  const begins = run
    .all({ kind: 'begin', node: 'A' })
    .findLast(({ index }) => index < (failed?.index ?? 0));
  const page = getField(begins ?? null, 'value');
  const isDuringCommit = ({ index }: TraceEvent) => {
    return index > (begins?.index ?? 0) && index < (failed?.index ?? 0);
  };
  const stored = run.all(commits({ key: 'A', value: page })).find(isDuringCommit) ?? null;
  const reached = ['rank3', 'rank1'].filter((node, index) => {
    const peer = index === 0 ? 'A' : 'rank3';
    return run
      .all({ kind: 'deliver', node, peer })
      .some((event) => isDuringCommit(event) && isPage(event));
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
