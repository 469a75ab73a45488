/** Question: the result of a read that starts halfway through a write. */
import { formatGap, getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: (run) => findOverlappingRead(run),

  ask: () => ({
    text: 'A writer has written its new line 1 but not yet its line 2, and a reader starts now.',
    choices: [
      {
        text: 'The reader gets both lines of the old file',
        because: 'The writer has not finished yet.',
        whyNot: 'The old line 1 has already been overwritten, so no reader can get it.',
      },
      { text: 'The reader gets both lines of one new write', because: 'The writer came first.' },
      {
        text: 'The reader gets lines from two different writes',
        because: 'Line 2 is still the old one.',
        violates: 'half-a-file-read',
      },
      {
        text: 'The reader gets an error, as the file is in use',
        because: 'A file cannot be read during a write.',
        whyNot: 'Nothing records that a write is in progress, so the read simply succeeds.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const begin = findOverlappingRead(run);
    const reader = begin?.part ?? '';
    const readerEvents = run.events.slice(begin?.index ?? 0).filter(({ part }) => part === reader);
    const end = readerEvents.find(({ kind }) => kind === 'end') ?? null;
    const lines = getField(end, 'value').split(' ');
    const waits = readerEvents.find(({ kind }) => kind === 'blocked');
    if (waits) {
      return {
        right: 1,
        happened: `${reader} got the whole new file.`,
        because: `The lock blocked ${reader} until both lines were written.`,
        decides: waits,
        label: `${reader} has to wait`,
        shows: end,
      };
    }
    const second = readerEvents.find((event) => getField(event, 'place') === 'second') ?? null;
    return { ...explainUnlockedRead(run, second, lines), decides: second, shows: end };
  },

  often: {
    ask: 'In how many of 100 runs does this reader get one line of each?',
    counts: [2],
    yes: 'got one line of each',
    no: 'got a whole file',
  },
};

/** Finds the first read that starts between a writer’s two lines. */
function findOverlappingRead(run: RunHistory): TraceEvent | null {
  const activeWriters = new Set<string>();
  for (const event of run.events) {
    const place = event.kind === 'call' && event.type === 'write' ? getField(event, 'place') : '';
    if (place === 'first') activeWriters.add(event.part ?? '');
    if (place === 'second') activeWriters.delete(event.part ?? '');
    if (event.kind === 'begin' && event.type === 'read' && activeWriters.size > 0) return event;
  }
  return null;
}

/** @param second the event in which the reader reads the second line */
function explainUnlockedRead(run: RunHistory, second: TraceEvent | null, lines: readonly string[]) {
  const [first = '', other = ''] = lines;
  const reader = second?.part ?? '';
  const place = { place: 'second', value: first };
  const write = run.first({ kind: 'call', type: 'write', data: place });
  const by = formatGap(write, second);
  const isReplaced = (write?.index ?? 0) < (second?.index ?? 0);
  const label = `finds ${other}`;
  if (first === other) {
    return {
      right: 1,
      happened: `${reader} got the whole new file.`,
      because: prose`The second line was written ${by} before ${reader} read it. That was chance:
        nothing made ${reader} wait.`,
      label,
    };
  }
  return {
    right: 2,
    happened: `${reader} got lines from two writes: *${first}* and *${other}*.`,
    because: isReplaced
      ? prose`Another writer had already replaced the second line when ${reader} read it. There is
        no error, so ${reader} cannot detect this.`
      : prose`${reader} read the second line ${by} before the matching one was written. There is no
        error, so ${reader} cannot detect this.`,
    label,
  };
}
