/** Transitions that a step took, listed by microstep. Each rule name opens its source. */
import type { ReactNode } from 'react';
import type {
  ActionPicture,
  ChartPicture,
  Microstep,
  StepTaken,
} from '../../../../sim-core/run/charts.ts';
import { chartWords } from '../../../survey/changes.ts';
import type { Use } from '../source/find-rule.ts';
import { actWords, stateAt, triggerWords } from './chart-words.ts';
import styles from './chart.module.css';
import controls from '../../../style/controls.module.css';

export interface TakenProps {
  readonly picture: ChartPicture;
  /** Null while loading. */
  readonly steps: readonly StepTaken[] | null;
  /** The rule whose source is shown. */
  readonly use: Use | null;
  readonly onUse: (use: Use) => void;
}

export function Taken({ picture, steps, use, onUse }: TakenProps) {
  const known = steps?.flatMap(({ step, microsteps }) =>
    microsteps.map((microstep, place) => ({ key: `${step} ${place}`, microstep })),
  );
  if (known?.length === 0) return null;
  return (
    <div className={styles['taken']} role="group" aria-label="Transitions taken">
      {known ? (
        known.map(({ key, microstep }) => (
          <Small key={key} picture={picture} microstep={microstep} use={use} onUse={onUse} />
        ))
      ) : (
        <p className={styles['refused']}>Replaying up to this event …</p>
      )}
    </div>
  );
}

interface SmallProps {
  readonly picture: ChartPicture;
  readonly microstep: Microstep;
  readonly use: Use | null;
  readonly onUse: (use: Use) => void;
}

/** One microstep: its transitions with their guards and actions, and the guards that failed. */
function Small({ picture, microstep, use, onUse }: SmallProps) {
  const { transitions, rejected, value, input } = microstep;
  const rule = (of: Use, words: string) => (
    <RuleButton key={words} words={words} of={of} isOpen={isSame(use, of)} onUse={onUse} />
  );
  return (
    <div>
      {transitions.length === 0 && <p>{restWords(microstep)}</p>}
      {transitions.map((number) => {
        const turn = picture.transitions[number];
        if (!turn) return null;
        const way =
          turn.to.join() === turn.from || turn.to.length === 0 ? '' : ` → ${turn.to.join(', ')}`;
        return (
          <div key={number}>
            <p>
              took <code>{triggerWords(turn)}</code> in{' '}
              <code>
                {turn.from || picture.part}
                {way}
              </code>
              {turn.guard && (
                <> with guard {rule({ verb: 'when', rule: turn.guard }, turn.guard)}</>
              )}
            </p>
            <Acts acts={turn.actions} rule={rule} />
          </div>
        );
      })}
      <Ways picture={picture} microstep={microstep} rule={rule} />
      {rejected.length > 0 && <Refused picture={picture} refused={rejected} rule={rule} />}
      {input === 'xstate.init' && <p className={styles['refused']}>in {chartWords(value)}</p>}
    </div>
  );
}

type RuleLink = (of: Use, words: string) => ReactNode;

function Acts({
  acts,
  rule,
}: {
  readonly acts: readonly ActionPicture[];
  readonly rule: RuleLink;
}) {
  return acts.length === 0 ? null : (
    <ol className={styles['acts']}>
      {acts.map((act, place) => (
        <li key={`${place} ${actWords(act)}`}>
          {act.rule === ''
            ? actWords(act)
            : rule({ verb: act.does, rule: act.rule }, actWords(act))}
        </li>
      ))}
    </ol>
  );
}

interface WaysProps extends Pick<SmallProps, 'picture' | 'microstep'> {
  readonly rule: RuleLink;
}

/** Exit and entry actions, which run regardless of the transition. */
function Ways({ picture: { root }, microstep: { left, entered }, rule }: WaysProps) {
  const out = left.map((path) => ({ way: 'leaving', path, acts: stateAt(root, path)?.exit }));
  const into = entered.map((path) => {
    const { entry = [], initialActions = [] } = stateAt(root, path) ?? {};
    return { way: 'entering', path, acts: [...entry, ...initialActions] };
  });
  return [...out, ...into].map(({ way, path, acts = [] }) =>
    acts.length === 0 ? null : (
      <div key={`${way} ${path}`}>
        <p>
          {way} <code>{path || root.name}</code>
        </p>
        <Acts acts={acts} rule={rule} />
      </div>
    ),
  );
}

interface RefusedProps extends Pick<SmallProps, 'picture'> {
  readonly refused: readonly number[];
  readonly rule: RuleLink;
}

function Refused({ picture, refused, rule }: RefusedProps) {
  const guards = new Set(refused.map((number) => picture.transitions[number]?.guard ?? ''));
  return (
    <p className={styles['refused']}>
      failed guards:{' '}
      {[...guards].map((guard, place) => (
        <span key={guard}>
          {place > 0 && ', '}
          {guard === '' ? 'a guard' : rule({ verb: 'when', rule: guard }, guard)}
        </span>
      ))}
    </p>
  );
}

interface RuleButtonProps {
  readonly words: string;
  readonly of: Use;
  readonly isOpen: boolean;
  readonly onUse: (use: Use) => void;
}

function RuleButton({ words, of, isOpen, onUse }: RuleButtonProps) {
  return (
    <button
      type="button"
      className={`${controls['link']} ${styles['rule']}`}
      aria-pressed={isOpen}
      title="Show the source"
      onClick={() => onUse(of)}
    >
      {words}
    </button>
  );
}

function isSame(one: Use | null, other: Use): boolean {
  return one?.verb === other.verb && one.rule === other.rule;
}

/** Describes a microstep without a transition: the machine started, or ignored the input. */
function restWords({ input, value, rejected }: Microstep): string {
  if (input === 'xstate.init') return 'started';
  const why = rejected.length > 0 ? 'no guard passed' : 'no transition matches';
  return `ignored ${input} in ${chartWords(value)}: ${why}`;
}
