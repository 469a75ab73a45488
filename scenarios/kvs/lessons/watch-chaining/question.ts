/** Question: which state of a new job does the job status service (JSC) see first? */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { believes, commits } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'begin', node: 'wreck' },

  ask: () => ({
    text: prose`wreck creates job 7, and then writes *reserved*, *starting*, *running* and
      *complete* at random intervals. JSC may react to a notification at once, or only after a
      long delay.`,
    choices: [
      { text: 'JSC sees *reserved* first', because: 'Every job starts in that state.' },
      { text: 'JSC sees *starting* first', because: 'The job does not wait for JSC.' },
      { text: 'JSC sees *running* or *complete* first', because: 'JSC is busy for a while.' },
      {
        text: 'JSC never sees any state of the job',
        because: 'There is nothing to watch yet.',
        whyNot: 'This watch waits until the key exists, and then reports its value.',
        violates: 'watch-ended',
      },
    ],
  }),
  sampled,

  tell(run) {
    const { asked, reserved, replaced } = findKeyEvents(run);
    const firstSeen = run.first(believes('JSC', { about: 'job 7' }));
    const state = getField(firstSeen, 'value');
    const right = ['reserved', 'starting', 'running', 'complete', ''].indexOf(state);
    const before = formatGap(asked, reserved);
    const common = {
      shows: firstSeen,
      measure: timeFrom(isWaitingForKey(run) ? replaced : reserved, asked),
    };
    if (!firstSeen) {
      return {
        ...common,
        right: 3,
        happened: 'JSC never saw any state of job 7.',
        because: prose`JSC asked ${before} before the job was *reserved*. The key did not exist yet,
          which ended the watch.`,
        decides: asked,
        label: `JSC asks ${before} too early`,
        shows: null,
      };
    }
    const happened = `JSC saw *${state}* first.`;
    if (right > 0) {
      return {
        ...common,
        right: Math.min(right, 2),
        happened,
        because: prose`*reserved* was replaced ${formatGap(replaced, asked)} before JSC asked. A
          watch reports the current value, not earlier ones.`,
        decides: replaced,
        label: '“reserved” is replaced',
      };
    }
    const isEarly = (timeFrom(reserved, asked) ?? 0) < 0;
    return {
      ...common,
      right,
      happened,
      because:
        NO_RACE[run.variant] ??
        (isEarly
          ? prose`JSC asked ${before} before the job was *reserved*, and its watch waited for that
            state.`
          : prose`By chance, JSC asked ${formatGap(asked, replaced)} before *reserved* was replaced
            by *starting*.`),
      decides: asked ?? run.first({ kind: 'end', node: 'wreck' }),
      label: asked ? 'JSC asks in time' : 'Job 7 is created',
    };
  },

  often: (variant) => RATE_QUESTIONS[variant] ?? null,
  next: {
    ask: 'Which single message must be delayed so that JSC sees *reserved* first?',
    answer: prose`The commit that sets the job to *starting*. If it arrives 40 ms later, JSC is in
      time.`,
    change: {
      do: 'delay',
      by: 40_000,
      from: 'rank1',
      to: 'rank0',
      type: 'kvs.relaycommit',
      n: 2,
      copy: 0,
    },
  },
};

const NO_RACE: Readonly<Record<string, string>> = {
  handshake: 'The job did not start until JSC was watching.',
  'touch-point': 'The job’s states are appended to one key, so none is ever overwritten.',
  'event-with-version': prose`An event named the version with that state, and JSC read that version.
    A version never changes.`,
};

const RATE_QUESTIONS: Readonly<Record<string, RateQuestion>> = {
  chained: {
    ask: 'In how many of 100 runs does JSC see no state of the job?',
    counts: [3],
    yes: 'showed JSC no state',
    no: 'showed JSC a state',
    by: { title: 'JSC’s request, relative to the commit of *reserved*', unit: 'ms' },
  },
  waitcreate: {
    ask: 'In how many of 100 runs does JSC miss *reserved*?',
    counts: [1, 2],
    yes: 'missed *reserved*',
    no: 'saw it',
    by: { title: 'JSC’s request, relative to the commit of *starting*', unit: 'ms' },
  },
};

/** True if the watch waits for its key. JSC can then miss *reserved* only by being late. */
function isWaitingForKey({ variant }: RunHistory): boolean {
  return variant !== 'chained';
}

function findKeyEvents(run: RunHistory) {
  const type = 'kvs-watch.lookup';
  return {
    asked: run.first({ kind: 'deliver', node: 'rank0', peer: 'JSC', type, nth: 2 }),
    reserved: run.first(commits({ value: 'reserved' })),
    replaced: run.first(commits({ value: 'starting' })),
  };
}
