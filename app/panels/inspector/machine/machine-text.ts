/** Text for state machines: the triggers, guards and actions of transitions. */
import type {
  DiagramAction,
  StateDiagram,
  DiagramState,
  DiagramTransition,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import type { DisplayNames } from '../../../../sim-core/trace/guide.ts';
import { formatTimerName } from '../../../model/text/format-data.ts';

/** Returns a state machine whose triggers and actions use the display names of timers. */
export function withTimerNames(diagram: StateDiagram, words?: DisplayNames): StateDiagram {
  const renameActions = (acts: readonly DiagramAction[]) =>
    acts.map((act) => ({ ...act, about: formatTimerName(act.about, words) }));
  const renameState = (state: DiagramState): DiagramState => ({
    ...state,
    initialActions: renameActions(state.initialActions),
    entry: renameActions(state.entry),
    exit: renameActions(state.exit),
    states: state.states.map(renameState),
  });
  const turns = diagram.transitions.map(({ on, actions, ...rest }) => ({
    ...rest,
    on: on.kind === 'timer' ? { ...on, name: formatTimerName(on.name, words) } : on,
    actions: renameActions(actions),
  }));
  return { ...diagram, root: renameState(diagram.root), transitions: turns };
}

/** Returns "put", "after think" or "always". */
export function formatTrigger({ on }: Pick<DiagramTransition, 'on'>): string {
  switch (on.kind) {
    case 'always':
      return 'always';
    case 'timer':
      return `after ${on.name}`;
    default:
      return on.name;
  }
}

/** Returns `[canVoteFor]`, `[if …]` for an inline guard, or '' if there is no guard. */
export function formatGuard({ guard }: Pick<DiagramTransition, 'guard'>): string {
  return guard === null ? '' : `[${guard || 'if …'}]`;
}

/** Returns `setTimer electionTimeout`, `reply(grantVote)` or `persist`. */
export function formatAction({ does, rule, about }: DiagramAction): string {
  if (rule !== '') return `${does}(${rule})`;
  return about === '' ? does : `${does} ${about}`;
}

export function formatActions(acts: readonly DiagramAction[]): string {
  return acts.map(formatAction).join(', ');
}

/** Formats a state machine with one transition per line, as a text alternative to the drawing. */
export function formatMachine({ root, transitions }: StateDiagram): string {
  const lines: string[] = [];
  const visit = (state: StateDiagram['root'], depth: number): void => {
    const indent = '  '.repeat(depth);
    const initial = state.initial === null ? '' : `, starts in ${state.initial}`;
    const blocks = state.blocking ? ', blocking' : '';
    lines.push(`${indent}${state.name} (${state.kind}${initial}${blocks})`);
    const { initialActions, entry, exit } = state;
    for (const [kind, actions] of Object.entries({ initial: initialActions, entry, exit })) {
      if (actions.length > 0) lines.push(`${indent}  ${kind}: ${formatActions(actions)}`);
    }
    const own = transitions.filter(({ from }) => from === state.path);
    lines.push(...own.map((transition) => `${indent}  ${formatTransition(transition)}`));
    for (const child of state.states) visit(child, depth + 1);
  };
  visit(root, 0);
  return `${lines.join('\n')}\n`;
}

/** Returns `RequestVote [canVoteFor] -> follower: update(vote), persist`. */
export function formatTransition(transition: DiagramTransition): string {
  const to =
    transition.to.length === 0
      ? ''
      : `-> ${transition.to.join(', ')}${transition.reenters ? ' (re-enter)' : ''}`;
  const head = [formatTrigger(transition), formatGuard(transition), to]
    .filter((word) => word !== '')
    .join(' ');
  return transition.actions.length === 0 ? head : `${head}: ${formatActions(transition.actions)}`;
}

/** Finds a state by its path. */
export function findState(within: DiagramState, path: string): DiagramState | null {
  if (within.path === path) return within;
  for (const child of within.states) {
    const found = findState(child, path);
    if (found) return found;
  }
  return null;
}
