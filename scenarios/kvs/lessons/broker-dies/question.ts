/** Question: is a page stored even though its commit returned an error? */
import { formatGap, getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { commits } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // In the omitted variant, `leaf`, A gets no error.
  variants: ['interior', 'mid-commit'],
  stop: (run) => (findKeyEvents(run).failed ? run.first({ kind: 'begin', node: 'A' }) : null),

  ask: () => ({
    text: prose`A writes pages of text at random times, one commit per page. Because of the crash,
      one of these commits ends with a connection error. Before it retries, A looks for that page
      in the store.`,
    choices: [
      { text: 'A finds none of the page', because: 'An error means that the write failed.' },
      { text: 'A finds the whole page', because: 'The write got through before the crash.' },
      {
        text: 'A finds a part of the page',
        because: 'The write was cut off halfway.',
        whyNot: prose`rank0 commits a write atomically, so it stores either all of the page or
          none of it.`,
      },
    ],
  }),
  order: [0, 2, 1],
  sampled,

  tell(run) {
    const { failed, page, stored, crash, way: hops } = findKeyEvents(run);
    const gap = formatGap(stored, crash);
    const before = gap === '0 ms' ? 'just' : gap;
    return {
      right: stored ? 1 : 0,
      happened: `A’s *${page}* ${stored ? 'was' : 'was not'} in the store.`,
      because: stored
        ? prose`The page reached the store
          ${stored.index < (crash?.index ?? 0) ? `${before} before rank1 crashed` : 'anyway'}. Only
          the response was lost, and A got a connection error.`
        : hops === 0
          ? 'A sent the page after rank1 had crashed.'
          : prose`The page was lost in transit when rank1 crashed. A got a connection error,
            the same error as if the page had been stored.`,
      decides: stored ?? crash,
      label: stored ? 'the page is stored' : 'rank1 crashes first',
      shows: failed,
      measure: failed ? hops : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs is the page stored despite the error?',
    counts: [1],
    yes: 'stored the page',
    no: 'lost the page',
    by: { title: 'Brokers that the page had reached when rank1 crashed', unit: 'times' },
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
