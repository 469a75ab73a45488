/** Transitions that a step took, listed by microstep. Each rule name opens its source. */
import type { ReactNode } from 'react';
import type {
  DiagramAction,
  StateDiagram,
  Microstep,
  ExplainedStep,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { formatState } from '../../../model/trace-index/changes.ts';
import type { RuleUse } from '../source/find-rule.ts';
import { formatAction, findState, formatTrigger } from './machine-text.ts';
import styles from './machine.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface TransitionsProps {
  readonly diagram: StateDiagram;
  readonly step: ExplainedStep;
  /** The rule whose source is shown. */
  readonly use: RuleUse | null;
  readonly onUse: (use: RuleUse) => void;
}

export function Transitions({ diagram, step, use, onUse }: TransitionsProps) {
  return step.microsteps.map((microstep, place) => (
    <MicrostepRow key={place} diagram={diagram} microstep={microstep} use={use} onUse={onUse} />
  ));
}

interface MicrostepRowProps {
  readonly diagram: StateDiagram;
  readonly microstep: Microstep;
  readonly use: RuleUse | null;
  readonly onUse: (use: RuleUse) => void;
}

/** One microstep: its transitions with their guards and actions, and the guards that failed. */
function MicrostepRow({ diagram, microstep, use, onUse }: MicrostepRowProps) {
  const { transitions, rejected, value, input } = microstep;
  const rule = (of: RuleUse, words: string) => (
    <RuleButton key={words} words={words} of={of} isOpen={isSame(use, of)} onUse={onUse} />
  );
  return (
    <div>
      {transitions.length === 0 && <p>{describeNoTransition(microstep)}</p>}
      {transitions.map((number) => {
        const transition = diagram.transitions[number];
        if (!transition) return null;
        const target =
          transition.to.join() === transition.from || transition.to.length === 0
            ? ''
            : ` → ${transition.to.join(', ')}`;
        return (
          <div key={number}>
            <p>
              state{' '}
              <code>
                {transition.from || diagram.part}
                {target}
              </code>
              , trigger <code>{formatTrigger(transition)}</code>
              {transition.guard && (
                <>, guard {rule({ verb: 'when', rule: transition.guard }, transition.guard)}</>
              )}
            </p>
            <Actions acts={transition.actions} rule={rule} />
          </div>
        );
      })}
      <StateActions diagram={diagram} microstep={microstep} rule={rule} />
      {rejected.length > 0 && <FailedGuards diagram={diagram} refused={rejected} rule={rule} />}
      {input === 'xstate.init' && <p className={styles['refused']}>in {formatState(value)}</p>}
    </div>
  );
}

type RuleLink = (of: RuleUse, words: string) => ReactNode;

function Actions({
  acts,
  rule,
}: {
  readonly acts: readonly DiagramAction[];
  readonly rule: RuleLink;
}) {
  return acts.length === 0 ? null : (
    <ol className={styles['acts']}>
      {acts.map((act, place) => (
        <li key={`${place} ${formatAction(act)}`}>
          {act.rule === ''
            ? formatAction(act)
            : rule({ verb: act.does, rule: act.rule }, formatAction(act))}
        </li>
      ))}
    </ol>
  );
}

interface StateActionsProps extends Pick<MicrostepRowProps, 'diagram' | 'microstep'> {
  readonly rule: RuleLink;
}

/** Exit and entry actions, which run regardless of the transition. */
function StateActions({
  diagram: { root },
  microstep: { left, entered },
  rule,
}: StateActionsProps) {
  const out = left.map((path) => ({ way: 'leaving', path, acts: findState(root, path)?.exit }));
  const into = entered.map((path) => {
    const { entry = [], initialActions = [] } = findState(root, path) ?? {};
    return { way: 'entering', path, acts: [...entry, ...initialActions] };
  });
  return [...out, ...into].map(({ way: target, path, acts = [] }) =>
    acts.length === 0 ? null : (
      <div key={`${target} ${path}`}>
        <p>
          {target} <code>{path || root.name}</code>
        </p>
        <Actions acts={acts} rule={rule} />
      </div>
    ),
  );
}

interface FailedGuardsProps extends Pick<MicrostepRowProps, 'diagram'> {
  readonly refused: readonly number[];
  readonly rule: RuleLink;
}

function FailedGuards({ diagram, refused, rule }: FailedGuardsProps) {
  const guards = new Set(refused.map((number) => diagram.transitions[number]?.guard ?? ''));
  return (
    <p className={styles['refused']}>
      guards that failed:{' '}
      {[...guards].map((guard, place) => (
        <span key={guard}>
          {place > 0 && ', '}
          {guard === '' ? 'an inline guard' : rule({ verb: 'when', rule: guard }, guard)}
        </span>
      ))}
    </p>
  );
}

interface RuleButtonProps {
  readonly words: string;
  readonly of: RuleUse;
  readonly isOpen: boolean;
  readonly onUse: (use: RuleUse) => void;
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

function isSame(one: RuleUse | null, other: RuleUse): boolean {
  return one?.verb === other.verb && one.rule === other.rule;
}

/** Describes a microstep without a transition: the machine started, or ignored the input. */
function describeNoTransition({ input, value, rejected }: Microstep): string {
  if (input === 'xstate.init') return 'started';
  const why = rejected.length > 0 ? 'no guard passed' : 'no transition matches';
  return `ignored ${input} in ${formatState(value)}: ${why}`;
}
