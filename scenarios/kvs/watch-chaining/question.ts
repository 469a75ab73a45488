/** What will JSC be told first of a new job? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { believes, commits } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'wreck' },

  ask: () => ({
    text: prose`A new job, number 7, will be *reserved*, then *starting*, *running* and
      *complete*. JSC wants to hear of each state. Which one will it be told first?`,
    choices: [
      { text: '*reserved*', because: 'Every job begins with that.' },
      { text: '*starting*', because: 'The job does not wait for JSC.' },
      { text: '*running* or *complete*', because: 'JSC may be busy for a while.' },
      { text: 'none, ever', because: 'There may be nothing to follow yet.' },
    ],
  }),

  tell(run) {
    const { asked, reserved, replaced } = momentsOf(run);
    const told = run.first(believes('JSC', { about: 'job 7' }));
    const state = saidIn(told, 'value');
    const right = ['reserved', 'starting', 'running', 'complete', ''].indexOf(state);
    const before = apart(asked, reserved);
    const common = { shows: told, measure: timeFrom(isWaiting(run) ? replaced : reserved, asked) };
    if (!told) {
      return {
        ...common,
        right: 3,
        happened: 'JSC was never told anything of job 7.',
        because: prose`It asked ${before} before the job was *reserved*. There was nothing to
          follow yet, and that ended its watch.`,
        decides: asked,
        label: `JSC asks ${before} too early`,
        shows: null,
      };
    }
    const happened = `JSC was told *${state}* first.`;
    if (right > 0) {
      return {
        ...common,
        right: Math.min(right, 2),
        happened,
        because: prose`*reserved* had been replaced ${apart(replaced, asked)} before JSC asked. A
          watch tells what there is now, not what there was.`,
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
          ? prose`It asked ${before} before the job was *reserved*, and its watch waited for that.`
          : prose`It asked ${apart(asked, replaced)} before *reserved* was replaced by *starting*.
              That was luck.`),
      decides: asked ?? run.first({ kind: 'end', node: 'wreck' }),
      ...(asked ? { label: 'JSC asks in time' } : {}),
    };
  },

  often: (variant) => OFTEN[variant] ?? null,
  next: {
    ask: 'Which one message would have to come later, so that JSC is told *reserved* first?',
    answer: prose`\`wreck\`’s word that the job is *starting*. If it comes 40 ms later, JSC is in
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
  handshake: 'The job did not begin before JSC was watching.',
  'touch-point': 'Its states are appended to one key, so none of them is ever gone.',
  'event-with-version': prose`An event said which version has that state, and JSC looked there. A
    version never changes.`,
};

const OFTEN: Readonly<Record<string, HowOften>> = {
  chained: {
    ask: 'In how many of 100 runs is JSC never told anything of the job?',
    counts: [3],
    yes: 'never told JSC of the job',
    no: 'told JSC something',
    by: { title: 'When JSC asked, from the moment when the job was *reserved*', unit: 'ms' },
  },
  waitcreate: {
    ask: 'In how many of 100 runs does JSC not hear of *reserved*?',
    counts: [1, 2],
    yes: 'left *reserved* out',
    no: 'told JSC of it',
    by: { title: 'When JSC asked, from the moment when the job was *starting*', unit: 'ms' },
  },
};

/** Whether a watch waits for its key: then only the next state can end *reserved*. */
function isWaiting({ variant }: Played): boolean {
  return variant !== 'chained';
}

function momentsOf(run: Played) {
  const type = 'kvs-watch.lookup';
  return {
    asked: run.first({ kind: 'deliver', node: 'rank0', peer: 'JSC', type, nth: 2 }),
    reserved: run.first(commits({ value: 'reserved' })),
    replaced: run.first(commits({ value: 'starting' })),
  };
}
