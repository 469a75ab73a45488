/** The state and the keys of the console's field. */
import { useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { completeLine, type Completions } from '../../../sim-core/run/live/completion.ts';
import { formatWord } from '../../../sim-core/trace/faults/phrases.ts';
import { perform } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { createStore } from '../../ui/page/state.ts';
import { acting } from './acting.ts';
import { toCommandItem } from './menus.ts';
import { listGivenCommands, type LiveState } from './use-live.ts';

/** The lines that were accepted, the latest first. */
const history = createStore<{ readonly lines: readonly string[] }>(() => ({ lines: [] }));

const MAX_HISTORY = 100;
const HELP = /^\s*(?:help|\?)(?:\s+(.*))?$/i;
const KEYS = 'Tab completes, and “help” lists the commands.';

interface FieldState extends Completions {
  /** The active completion, and the recalled line of the history. Each may be -1. */
  readonly at: number;
  readonly recalled: number;
  readonly hint: string;
}

const CLOSED: FieldState = { items: [], usage: '', at: -1, recalled: -1, hint: '' };

export function useConsole() {
  const draft = useStore(acting, (state) => state.draft);
  const example = useStore(live, findExample);
  const isFirst = useStore(history, ({ lines }) => lines.length === 0);
  const [state, setState] = useState(CLOSED);
  const show = (line: string, changes: Partial<FieldState> = {}): void => {
    acting.setState({ draft: line });
    setState({ ...CLOSED, ...complete(line), ...changes });
  };
  const write = (line: string): void => show(line, line.trim() === '' ? CLOSED : {});
  const close = (): void => setState((before) => ({ ...before, items: [], at: -1 }));
  const recall = (recalled: number): void => {
    const line = recalled < 0 ? '' : history.getState().lines[recalled];
    if (line !== undefined) show(line, { items: [], recalled });
  };
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    const topic = findHelpTopic(draft);
    if (topic !== null) return show(topic === '' ? '' : `${topic} `);
    // The user can type the next line at once. A refused line returns, unless they have.
    write('');
    void runLine(draft).then((hint) => {
      if (hint === null) return;
      if (acting.getState().draft === '') acting.setState({ draft });
      setState({ ...CLOSED, hint });
    });
  };
  const press = (event: KeyboardEvent): void => {
    const { key, shiftKey, nativeEvent } = event;
    const { items, at, recalled } = state;
    const by = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
    const canTab = key === 'Tab' && !shiftKey && (draft !== '' || at >= 0);
    const taken = items[canTab ? Math.max(at, 0) : key === 'Enter' ? at : -1];
    if (nativeEvent.isComposing) return;
    if (taken) write(taken.line);
    else if (by !== 0 && items.length > 0)
      setState({
        ...state,
        at: ((by > 0 ? at : Math.max(at, 0)) + by + items.length) % items.length,
      });
    else if (by > 0 && recalled < 0) show(draft);
    else if (by !== 0) recall(recalled - by);
    else if (key === 'Escape' && items.length > 0) close();
    else return;
    event.preventDefault();
  };
  const usage = state.usage || (isFirst ? `For example: ${example}. ${KEYS}` : '');
  return { ...state, usage, draft, write, close, submit, press };
}

function complete(line: string): Completions {
  const { spec, view } = live.getState();
  return view ? completeLine(line, view.status, listGivenCommands(spec)) : CLOSED;
}

/** Returns what follows `help`, or null for any other line. A protocol may have its own `help`. */
function findHelpTopic(line: string): string | null {
  const match = HELP.exec(line);
  const isOwn = live.getState().view?.status.commands.some(({ name }) => name === 'help');
  return match && !isOwn ? (match[1]?.trim() ?? '') : null;
}

/** Returns a hint if the line is refused. */
async function runLine(line: string): Promise<string | null> {
  const done = await perform(line);
  if (!done.ok) return done.error;
  const others = history.getState().lines.filter((other) => other !== line);
  history.setState({ lines: [line, ...others].slice(0, MAX_HISTORY) });
  return null;
}

function findExample({ view }: LiveState): string {
  const { commands: [command] = [], nodes: [node] = [] } = view?.status ?? {};
  if (!command) return `crash ${formatWord(node?.name ?? 'A')}`;
  return `${formatWord(command.node)} ${toCommandItem(command, []).label}`;
}
