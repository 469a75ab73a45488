/** Question: how many of three jobs does the scheduler start? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { believes, commits } from '../moments.ts';

const STARTED = ['no job', 'one job', 'two jobs', 'all three jobs'];

export const question: Question = {
  // In the other variants the key holds a counter.
  variants: ['merged', 'watcher-restarts', 'equal-values', 'appended'],
  stop: { kind: 'begin', type: 'commit' },

  ask: () => ({
    text: prose`A, B and C will each submit a job by writing its name to a key that the scheduler
      watches. How many of the three jobs will it start?`,
    choices: [
      { text: 'three', because: 'A watch reports every change.' },
      { text: 'two', because: 'One name may be replaced too soon.' },
      { text: 'one', because: 'A key holds only one name.' },
    ],
  }),

  tell(run) {
    const names = run.all(commits());
    const isHeard = hearingOf(run);
    const missed = names.findIndex((name) => !isHeard(name));
    const started = names.filter(isHeard).length;
    return {
      right: 3 - started,
      happened: `The scheduler started ${STARTED[started] ?? ''}.`,
      ...reasonOf(run, names, missed),
      shows: null,
      measure: run.variant === 'watcher-restarts' ? writtenMeanwhile(run) : thirdCame(run),
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
};

const LOST: HowOften = {
  ask: 'In how many of 100 runs is a job lost?',
  counts: [1, 2],
  yes: 'lost a job',
  no: 'lost none',
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  merged: {
    ...LOST,
    by: { title: 'Arrival of the third name, relative to the first commit', unit: 'ms' },
  },
  'equal-values': LOST,
  'watcher-restarts': {
    ...LOST,
    by: { title: 'Names stored while the scheduler was down', unit: 'times' },
  },
};

/** @param missed index of the first name that the scheduler missed, or -1 */
function reasonOf(run: Played, names: readonly TraceEvent[], missed: number) {
  const [before, gone, next] = [names[missed - 1], names[missed], names[missed + 1]];
  if (!gone) return { because: ALL_HEARD[run.variant] ?? '', decides: names.at(-1) ?? null };
  const one = nameIn(gone);
  if ([before, next].some((other) => other && nameIn(other) === one)) {
    return {
      because: prose`*${one}* was written twice in a row. The scheduler asked only for changes, and
        the second write changed nothing.`,
      decides: gone,
      label: `${one} again`,
    };
  }
  const other = next ? nameIn(next) : '';
  const isMerged = saidIn(gone, 'version') === saidIn(next ?? null, 'version');
  return {
    because: isMerged
      ? prose`*${one}* and *${other}* were waiting at the same time, and the store merged them. Only
        *${other}* remained, but both writes were acknowledged.`
      : prose`*${one}* was replaced by *${other}* after ${apart(gone, next ?? null)}, while the
        scheduler was down. The write had been acknowledged.`,
    decides: next ?? gone,
    label: `${one} is replaced`,
  };
}

const NOT_MERGED = 'By chance, each name was stored separately, and the scheduler saw each one.';

const ALL_HEARD: Readonly<Record<string, string>> = {
  merged: NOT_MERGED,
  'equal-values': NOT_MERGED,
  'watcher-restarts': 'By chance, no name was replaced while it was down.',
  appended: prose`Each name was appended, so the scheduler found all of them although it had been
    down.`,
};

/**
 * Returns a test for whether the scheduler saw a write. If two jobs have the same name, the number
 * of notifications decides.
 */
function hearingOf(run: Played): (name: TraceEvent) => boolean {
  if (run.variant !== 'equal-values') {
    const heard = new Set(run.all(believes('scheduler')).map(nameIn));
    return (name) => heard.has(nameIn(name));
  }
  const names = run.all(commits());
  const told = new Set(
    run.all({ kind: 'fact', type: 'observed' }).map((one) => saidIn(one, 'version')),
  );
  return (name) => {
    const version = saidIn(name, 'version');
    const isLast = names.findLast((one) => saidIn(one, 'version') === version) === name;
    return isLast && told.has(version);
  };
}

/** Returns the job name in a value. If names are appended, returns the last one. */
function nameIn(event: TraceEvent): string {
  return saidIn(event, 'value').trim().split('\n').at(-1) ?? '';
}

function thirdCame(run: Played): number | null {
  const third = run.first({ kind: 'deliver', node: 'rank0', type: 'kvs.commit', nth: 3 });
  return timeFrom(run.first(commits()), third);
}

function writtenMeanwhile(run: Played): number {
  const down = run.all(commits({})).filter(({ index }) => {
    const crash = run.first({ kind: 'crash', node: 'scheduler' })?.index ?? Infinity;
    const restart = run.first({ kind: 'restart', node: 'scheduler' })?.index ?? 0;
    return index > crash && index < restart;
  });
  return down.length;
}
