/** Text for state machines: the triggers, guards and actions of transitions. */
import type {
  ActionPicture,
  ChartPicture,
  StatePicture,
  TransitionPicture,
} from '../../../../sim-core/run/charts.ts';
import type { PlainWords } from '../../../../sim-core/trace/guide.ts';
import { timerName } from '../../../words/words.ts';

/** Returns a state machine whose triggers and actions use the display names of timers. */
export function withTimerNames(picture: ChartPicture, words?: PlainWords): ChartPicture {
  const renameActions = (acts: readonly ActionPicture[]) =>
    acts.map((act) => ({ ...act, about: timerName(act.about, words) }));
  const renameState = (state: StatePicture): StatePicture => ({
    ...state,
    initialActions: renameActions(state.initialActions),
    entry: renameActions(state.entry),
    exit: renameActions(state.exit),
    states: state.states.map(renameState),
  });
  const turns = picture.transitions.map(({ on, actions, ...rest }) => ({
    ...rest,
    on: on.kind === 'timer' ? { ...on, name: timerName(on.name, words) } : on,
    actions: renameActions(actions),
  }));
  return { ...picture, root: renameState(picture.root), transitions: turns };
}

/** Returns "put", "after think" or "always". */
export function triggerWords({ on }: Pick<TransitionPicture, 'on'>): string {
  switch (on.kind) {
    case 'always':
      return 'always';
    case 'timer':
      return `after ${on.name}`;
    default:
      return on.name;
  }
}

/** Returns `[mayVoteFor]`, or '' if there is no guard. */
export function guardWords({ guard }: Pick<TransitionPicture, 'guard'>): string {
  return guard === null ? '' : `[${guard || 'a guard'}]`;
}

/** Returns `setTimer electionTimeout`, `reply(grantVote)` or `persist`. */
export function actWords({ does, rule, about }: ActionPicture): string {
  if (rule !== '') return `${does}(${rule})`;
  return about === '' ? does : `${does} ${about}`;
}

export function actsWords(acts: readonly ActionPicture[]): string {
  return acts.map(actWords).join(', ');
}

/** Formats a state machine with one transition per line, as a text alternative to the drawing. */
export function chartText({ root, transitions }: ChartPicture): string {
  const lines: string[] = [];
  const visit = (state: ChartPicture['root'], depth: number): void => {
    const indent = '  '.repeat(depth);
    const initial = state.initial === null ? '' : `, starts in ${state.initial}`;
    const blocks = state.blocking ? ', blocking' : '';
    lines.push(`${indent}${state.name} (${state.kind}${initial}${blocks})`);
    for (const what of ['initialActions', 'entry', 'exit'] as const) {
      if (state[what].length > 0) lines.push(`${indent}  ${what}: ${actsWords(state[what])}`);
    }
    const own = transitions.filter(({ from }) => from === state.path);
    lines.push(...own.map((turn) => `${indent}  ${turnText(turn)}`));
    for (const child of state.states) visit(child, depth + 1);
  };
  visit(root, 0);
  return `${lines.join('\n')}\n`;
}

/** Returns `RequestVote [mayVoteFor] -> follower: update(vote), persist`. */
export function turnText(turn: TransitionPicture): string {
  const to =
    turn.to.length === 0 ? '' : `-> ${turn.to.join(', ')}${turn.reenters ? ' (re-enter)' : ''}`;
  const head = [triggerWords(turn), guardWords(turn), to].filter((word) => word !== '').join(' ');
  return turn.actions.length === 0 ? head : `${head}: ${actsWords(turn.actions)}`;
}

/** Finds a state by its path. */
export function stateAt(within: StatePicture, path: string): StatePicture | null {
  if (within.path === path) return within;
  for (const child of within.states) {
    const found = stateAt(child, path);
    if (found) return found;
  }
  return null;
}
