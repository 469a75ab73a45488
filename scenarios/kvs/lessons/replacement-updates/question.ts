/** Question: how many of three jobs does the scheduler start? */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { believes, commits } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const STARTED = ['no job', 'one job', 'two jobs', 'all three jobs'];

export const question: Question = {
  // In the other variants the key holds a counter.
  variants: ['merged', 'watcher-restarts', 'equal-values', 'appended'],
  stop: { kind: 'begin', type: 'commit' },

  ask: ({ variant }) => ({
    text: prose`The scheduler is already watching. A, B and C each submit one job, at random
      times, by writing its name to the key. Storing a write takes a while.`,
    choices: [
      { text: 'The scheduler starts all three jobs', because: 'A watch reports every change.' },
      { text: 'The scheduler starts exactly two jobs', because: 'One name is replaced too soon.' },
      {
        text: 'The scheduler starts only one job',
        because: 'A key holds only one name.',
        whyNot:
          variant === 'equal-values'
            ? 'There are two different names, and a change of name is always reported.'
            : 'The first write finds rank0 idle and is stored alone, so only two can be merged.',
      },
    ],
  }),
  order: [2, 1, 0],
  sampled,

  tell(run) {
    const names = run.all(commits());
    const isSeen = createSeenTest(run);
    const missed = names.findIndex((name) => !isSeen(name));
    const started = names.filter(isSeen).length;
    return {
      right: 3 - started,
      happened: `The scheduler started ${STARTED[started] ?? ''}.`,
      ...explainOutcome(run, names, missed),
      shows: null,
      measure:
        run.variant === 'watcher-restarts' ? countWritesWhileDown(run) : measureThirdArrival(run),
    };
  },

  often: (variant) => RATE_QUESTIONS[variant] ?? null,
};

const LOSS_RATE: RateQuestion = {
  ask: 'In how many of 100 runs is a job lost?',
  counts: [1, 2],
  yes: 'lost a job',
  no: 'lost none',
};

const RATE_QUESTIONS: Readonly<Record<string, RateQuestion>> = {
  merged: {
    ...LOSS_RATE,
    by: { title: 'Arrival of the third name, relative to the first commit', unit: 'ms' },
  },
  'equal-values': LOSS_RATE,
  'watcher-restarts': {
    ...LOSS_RATE,
    by: { title: 'Names stored while the scheduler was down', unit: 'times' },
  },
};

/** @param missed index of the first name that the scheduler missed, or -1 */
function explainOutcome(run: RunHistory, names: readonly TraceEvent[], missed: number) {
  const before = names[missed - 1];
  const lost = names[missed];
  const next = names[missed + 1];
  if (!lost) return { because: SUCCESS_REASONS[run.variant] ?? '', decides: names.at(-1) ?? null };
  const item = getJobName(lost);
  if ([before, next].some((other) => other && getJobName(other) === item)) {
    return {
      because: prose`*${item}* was written twice in a row. The scheduler asked only for changes, and
        the second write changed nothing.`,
      decides: lost,
      label: `${item} again`,
    };
  }
  const other = next ? getJobName(next) : '';
  const isMerged = getField(lost, 'version') === getField(next ?? null, 'version');
  return {
    because: isMerged
      ? prose`*${item}* and *${other}* were waiting at the same time, and the store merged them.
        Only *${other}* remained, but both writes were acknowledged.`
      : prose`*${item}* was replaced by *${other}* after ${formatGap(lost, next ?? null)}, while the
        scheduler was down. The write had been acknowledged.`,
    decides: next ?? lost,
    label: `${item} is replaced`,
  };
}

const NOT_MERGED = 'By chance, each name was stored separately, and the scheduler saw each one.';

const SUCCESS_REASONS: Readonly<Record<string, string>> = {
  merged: NOT_MERGED,
  'equal-values': NOT_MERGED,
  'watcher-restarts': 'By chance, no name was replaced while the scheduler was down.',
  appended: prose`Each name was appended, so the scheduler found all of them although it had been
    down.`,
};

/**
 * Returns a predicate that is true if the scheduler saw a write. In `equal-values` two jobs have
 * the same name, so writes are matched by version.
 */
function createSeenTest(run: RunHistory): (name: TraceEvent) => boolean {
  if (run.variant !== 'equal-values') {
    const seen = new Set(run.all(believes('scheduler')).map(getJobName));
    return (name) => seen.has(getJobName(name));
  }
  const names = run.all(commits());
  const seenVersions = new Set(
    run.all({ kind: 'fact', type: 'observed' }).map((item) => getField(item, 'version')),
  );
  return (name) => {
    const version = getField(name, 'version');
    const isLast = names.findLast((item) => getField(item, 'version') === version) === name;
    return isLast && seenVersions.has(version);
  };
}

/** Returns the job name in a value. If names are appended, returns the last one. */
function getJobName(event: TraceEvent): string {
  return getField(event, 'value').trim().split('\n').at(-1) ?? '';
}

function measureThirdArrival(run: RunHistory): number | null {
  const third = run.first({ kind: 'deliver', node: 'rank0', type: 'kvs.commit', nth: 3 });
  return timeFrom(run.first(commits()), third);
}

function countWritesWhileDown(run: RunHistory): number {
  const findLast = (kind: 'crash' | 'restart', write: TraceEvent): number =>
    run.before(write).last({ kind, node: 'scheduler' })?.index ?? -1;
  return run.all(commits()).filter((one) => findLast('crash', one) > findLast('restart', one))
    .length;
}
