/** A member dies while all have to stop: what are the others waiting for? */
import { apart, saidIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { BEGINS, GOES_ON, standsStill } from '../moments.ts';

const death = { kind: 'crash', node: 'A' } as const;

export const question: Question = {
  // Later it can be seen what A has answered.
  stop: BEGINS,

  ask: () => ({
    text: prose`While the Master changes the list of members, all have to stop, and at 0.9 s A will
      die. When will the others go on?`,
    choices: [
      { text: 'when the Master notices that A is dead', because: 'Silence is suspicious.' },
      { text: 'as planned', because: 'They are alive and well.' },
      { text: 'never', because: 'The Master waits for A, and they wait for the Master.' },
    ],
  }),

  tell(run) {
    const dead = run.first(death);
    const noticed = run.first({
      kind: 'fact',
      type: 'noticed',
      data: { value: 'A' },
      after: death,
    });
    const goesOn = run.events.find(
      (event) => event.index > (dead?.index ?? 0) && run.all(GOES_ON).includes(event),
    );
    const answers = answersIn(run);
    const last = answers.at(-1) ?? null;
    const base = { measure: answers.length, shows: goesOn ?? null };
    if (!goesOn && standsStill(run, 'B')) {
      const asked = last ? 'SYNC 2' : 'SYNC 1';
      return {
        ...base,
        right: 2,
        decides: dead,
        label: `A has not answered ${asked}`,
        happened: 'The others stand still for ever.',
        because: prose`When A died, the Master had no answer to ${asked} from it. It will wait for
          that for ever.`,
      };
    }
    if (noticed && (!goesOn || noticed.index < goesOn.index)) {
      return {
        ...base,
        right: 0,
        decides: noticed,
        label: 'The Master gives A up',
        happened: 'The others went on when the Master had given A up.',
        because: prose`A had not answered for too long. The Master noticed that
          ${apart(dead, noticed)} after A’s death, and began a new round without it.`,
      };
    }
    return {
      ...base,
      right: 1,
      decides: last,
      label: `A has answered SYNC ${saidIn(last, 'phase')}`,
      happened: 'The others went on as planned.',
      because: prose`A had given its last answer in time, ${apart(last, dead)} before it died. The
        Master did not need another one to let the others go on.`,
    };
  },

  often: (variant) =>
    variant === 'nothing'
      ? {
          ask: 'In how many of 100 runs do the others stand still for ever?',
          counts: [2],
          yes: 'stood still for ever',
          no: 'went on as planned',
          by: { title: 'How many answers the Master had got from A', unit: 'times' },
        }
      : null,
};

/** What the Master has heard from A in this resize. */
function answersIn(run: Played) {
  return run
    .all({ kind: 'deliver', node: 'Master', peer: 'A', type: 'SYNC' })
    .filter((event) => saidIn(event, 'phase') !== '0');
}
