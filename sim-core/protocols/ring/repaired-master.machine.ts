/**
 * State machine of the repaired Master. It records each decision before acting on it, resends
 * unacknowledged messages, and drops silent members.
 *
 *                              +----- a member that takes part is silent -----+
 *                              v                                              |
 *     normal ------------> stopping ---------------> cutting ------------> releasing ---> normal
 *     phase 0   resize,    phase 1    all have       phase 2   all have    phase 3
 *               silence,              replied                  replied
 *               return
 *
 * A standby gets a heartbeat with each health check. After a timeout, it asks the record to take
 * over. It then resends SYNC 3 if that was decided, and otherwise starts a new round.
 */
import { call, chartOf, fact, send, setTimer, update, when } from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import * as plain from './master-rules.ts';
import type {
  Alive,
  Answered,
  Delivered,
  LinkChange,
  NumberedAnswer,
  Subscribe,
} from './messages.ts';
import type { Decided, RecordCommand } from './record.ts';
import * as rules from './repaired-master-rules.ts';
import type { RepairedMaster, RepairedSettings, RepairedStart } from './repaired-master-rules.ts';

type Timers = { readonly type: 'resize' | 'secondResize' | 'check' | 'again' | 'silence' };
type Messages = NumberedAnswer | Subscribe | Alive;
type Input =
  | Delivered<Messages>
  | Answered<RecordCommand, Decided>
  | Timers
  | LinkChange<'link.down'>;

const { createMachine, createStateConfig } = chartOf<RepairedMaster, Input>()();

const RESIZE = { name: 'resize', key: '' } as const;
const SECOND_RESIZE = { name: 'secondResize', key: '' } as const;
const CHECK = { name: 'check', key: '' } as const;
const AGAIN = { name: 'again', key: '' } as const;
const SILENCE = { name: 'silence', key: '' } as const;

const awaitCheck = setTimer(() => CHECK);
const awaitSilence = setTimer(() => SILENCE);
const say = [send(rules.sync), setTimer(() => AGAIN)];

const accepted = (op: RecordCommand['op']) => when(rules.isAccepted(op));

/** Another Master has taken over, or another round has started. */
const refused = {
  guard: when(rules.isRefused),
  target: '.deputy',
  actions: [fact(rules.resigns), update(rules.standDown)],
} as const;

export function repairedMasterChart(settings: RepairedSettings, start: RepairedStart) {
  const own = rules.repairedRules(settings);
  const begins = { guard: when(own.mustBegin), target: 'stopping' } as const;
  const beginsAnew = {
    guard: when(own.mustRestartRound),
    target: 'stopping',
    reenter: true,
  } as const;
  const goesOn = when(rules.haveAllAnswered);
  const check = [send(own.checkMembers), update(own.tick)];
  const askWhetherStillMaster = [update(rules.noteAnswers), call(rules.askToCheck)];
  const isAlone = settings.masters.length === 1;
  const checks = isAlone ? [update(rules.noteAnswers), ...check] : askWhetherStillMaster;
  return createMachine({
    id: 'master',
    context: ({ input }: { input: PartInput }) => rules.initialMaster(input, start),
    // The operator's request reaches all Masters.
    entry: setTimer(() => RESIZE),
    initial: 'starting',
    states: {
      starting: {
        always: [
          { guard: when(rules.isDeputy), target: 'deputy' },
          { target: 'normal', actions: [fact(rules.leads), awaitCheck, ...checks] },
        ],
      },
      normal: { always: begins },
      stopping: {
        entry: [fact(own.drops), update(own.begin), call(rules.decide)],
        always: [beginsAnew, { guard: goesOn, target: 'cutting', actions: fact(plain.hasStopped) }],
        on: { answered: [{ guard: accepted('begin'), actions: [update(rules.learn), ...say] }] },
      },
      cutting: {
        entry: [update(rules.decides('cut')), call(rules.decideCut)],
        always: [
          beginsAnew,
          { guard: goesOn, target: 'releasing', actions: fact(plain.isSynchronised) },
        ],
        on: {
          answered: [
            { guard: accepted('cut'), actions: [update(rules.learn), fact(plain.syncTo), ...say] },
          ],
        },
      },
      releasing: {
        entry: [update(rules.decides('release')), call(rules.decideRelease)],
        ...releasing(own, settings),
        on: { answered: [{ guard: accepted('release'), actions: [update(rules.learn), ...say] }] },
      },
      // After a takeover, resend the recorded decision instead of deciding again.
      resuming: { entry: say, ...releasing(own, settings) },
      deputy: deputy(),
    },
    on: {
      SUBSCRIBE: { actions: update(rules.subscribe) },
      'link.down': { actions: update(rules.unsubscribe) },
      SYNC: { actions: update(rules.hear) },
      resize: { actions: update(own.requestResize) },
      ...secondResize(settings),
      check: isAlone
        ? { actions: [awaitCheck, ...checks] }
        : [
            { guard: when(rules.isAsking), actions: awaitCheck },
            { actions: [awaitCheck, ...checks] },
          ],
      again: { guard: when(rules.isWaiting), actions: say },
      answered: [
        { guard: accepted('check'), actions: [update(rules.learnOfCheck), ...check] },
        refused,
      ],
    },
  });
}

function secondResize({ secondList }: RepairedSettings) {
  if (secondList === null) return {};
  const wantSecondList = (): Partial<RepairedMaster> => ({ wanted: secondList });
  return { secondResize: { actions: update(wantSecondList) } };
}

function releasing({ haveAllResumed }: rules.RepairedRules, { secondList }: RepairedSettings) {
  const awaitOperator = secondList === null ? [] : [setTimer(() => SECOND_RESIZE)];
  const resized = [update(rules.end), fact(plain.isAtWork), ...awaitOperator];
  return { always: { guard: when(haveAllResumed), target: 'normal', actions: resized } } as const;
}

function deputy() {
  const acts = [update(rules.learn), fact(rules.leads), update(rules.startAfresh), awaitCheck];
  return createStateConfig({
    entry: awaitSilence,
    on: {
      ALIVE: { actions: [update(rules.heedBeat), awaitSilence] },
      silence: { actions: [call(rules.takeOver), awaitSilence] },
      answered: [
        { guard: when(rules.takesOverReleased), target: 'resuming', actions: acts },
        { guard: accepted('take over'), target: 'stopping', actions: acts },
        { actions: update(rules.learnOfCheck) },
      ],
      // Ignore timers left over from when this node was the Master.
      check: {},
      again: {},
    },
  });
}
