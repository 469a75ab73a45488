/**
 * Lane values: the stored values that a lesson shows on the lanes. Each lasts from the step that
 * set it to the step that replaced it. Computed once per run.
 */
import type { HeldValue, LessonPicture } from '../../sim-core/run/lesson.ts';
import { heldIn } from '../../sim-core/trace/held.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { intervalsOf, type Intervals } from '../axis/intervals.ts';
import { isShown } from '../axis/steps.ts';
import { strandOf, strandsOf } from './strands.ts';
import type { Survey } from './survey.ts';

export interface Held {
  readonly stays: readonly HeldStay[];
  readonly intervals: Intervals;
  /** Lanes that have a value at any time. */
  readonly lanes: ReadonlySet<number>;
}

export interface HeldStay {
  readonly lane: number;
  /** The strand, or null for the whole node. */
  readonly strand: string | null;
  /** In microseconds. */
  readonly from: number;
  readonly until: number;
  /** The step that set the value. */
  readonly step: number;
  /** `car = roadster`. Lists all values if there are several. */
  readonly text: string;
  /** Short form: `roadster`. With several values, the one that has just changed, or ''. */
  readonly brief: string;
  /**
   * Style index, in order of first appearance. Equal values have the same style on all lanes. Null
   * if the lane is coloured by term.
   */
  readonly look: number | null;
}

const known = new WeakMap<Survey, WeakMap<readonly HeldValue[], Held>>();

const NOTHING: readonly HeldValue[] = [];

export function heldOf(survey: Survey, picture: LessonPicture | null): Held {
  const { holds = NOTHING } = picture ?? {};
  const ofRun = once(known, survey, () => new WeakMap<readonly HeldValue[], Held>());
  return once(ofRun, holds, () => found(survey, holds));
}

/** Returns a suffix for the event's description, such as `; now car = sedan`, or ''. */
export function nowHeld(survey: Survey, picture: LessonPicture | null, event: number): string {
  const held = heldOf(survey, picture);
  const words = once(told, held, () => {
    const whole = held.stays.filter(({ strand }) => strand === null);
    return new Map(whole.map(({ step, text }) => [shownFor(survey.trace, step), text]));
  }).get(event);
  return words === undefined ? '' : `; now ${words}`;
}

const told = new WeakMap<Held, ReadonlyMap<number, string>>();

/** Attributes a step to the input that caused it, because the input has a mark and a table row. */
function shownFor(trace: Trace, step: number): number {
  let event = step;
  while (event >= 0 && !isShown(trace.kind(event), false)) event = trace.cause(event);
  return event < 0 ? step : event;
}

function found({ trace, states: doing }: Survey, holds: readonly HeldValue[]): Held {
  const changes = holds.flatMap((place, order) => changesOf(trace.data, place, order));
  const stays = trace.nodes.flatMap((node, lane): Stretch[] => {
    const own = changes.filter((change) => change.lane === lane);
    const strands = strandsOf(node).flatMap((strand) =>
      stretchesOf(own.filter(({ part }) => strandOf(node, part) === strand)).map((stretch) => {
        return { ...stretch, strand };
      }),
    );
    return [...stretchesOf(own), ...strands];
  });
  const looks = new Map<string, number>();
  for (const { text } of [...stays].sort((a, b) => a.step - b.step)) {
    if (!looks.has(text)) looks.set(text, looks.size);
  }
  const termed = new Set(doing.filter(({ term }) => term !== null).map(({ lane }) => lane));
  const end = (event: number): number => (event < 0 ? trace.ends : trace.at(event));
  const timed = stays.map(({ endStep, ...stay }): HeldStay => {
    const [from, until] = [trace.at(stay.step), end(endStep)];
    return {
      ...stay,
      from,
      until,
      look: termed.has(stay.lane) ? null : (looks.get(stay.text) ?? 0),
    };
  });
  return {
    stays: timed,
    intervals: intervalsOf(
      Float64Array.from(timed, ({ from }) => from),
      Float64Array.from(timed, ({ until }) => until),
    ),
    lanes: new Set(timed.map(({ lane }) => lane)),
  };
}

/** A step at which one of a lane's values changes or disappears. */
interface Change {
  readonly lane: number;
  readonly part: string;
  readonly step: number;
  /** Index of the value in the lesson's list. */
  readonly order: number;
  readonly text: string;
  /** The value without its name. */
  readonly value: string;
}

const NONE = { text: '', value: '' } as const;

function changesOf(data: Survey['trace']['data'], place: HeldValue, order: number): Change[] {
  const { name, part } = place;
  const named = name === '' ? 0 : `${name} = `.length;
  return heldIn(data, place).flatMap(({ lane, from, until, text }) => {
    const value = text.slice(named);
    const gone = until < 0 ? [] : [{ lane, part, order, step: until, ...NONE }];
    return [{ lane, part, order, step: from, text, value }, ...gone];
  });
}

interface Stretch extends Pick<HeldStay, 'lane' | 'strand' | 'step' | 'text' | 'brief'> {
  /** The step that replaced the value, or -1. */
  readonly endStep: number;
}

/** Combines the values of one lane, and starts a new interval whenever one of them changes. */
function stretchesOf(changes: readonly Change[]): Stretch[] {
  const inOrder = [...changes].sort((a, b) => a.step - b.step || a.text.length - b.text.length);
  const now = new Map<number, Change>();
  const stretches: Stretch[] = [];
  inOrder.forEach((change, place) => {
    const { lane, step } = change;
    now.set(change.order, change);
    const left = inOrder[place + 1]?.step ?? -1;
    if (left === step) return;
    const said = [...now.values()].filter(({ text }) => text !== '');
    if (said.length === 0) return;
    const text = said
      .sort((a, b) => a.order - b.order)
      .map((one) => one.text)
      .join(' · ');
    // With several values, the short form keeps the name to tell them apart.
    const changed = said.find((one) => one.step === step)?.text ?? '';
    const brief = said.length === 1 ? (said[0]?.value ?? '') : changed;
    stretches.push({ lane, strand: null, step, endStep: left, text, brief });
  });
  return stretches;
}
