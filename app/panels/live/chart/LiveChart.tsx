/** The selected node's statechart on the live screen, with a button for each event of a machine. */
import { useStore } from 'zustand';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { live } from '../../../session/live/live.ts';
import { leaveFocus } from '../../../ui/page/leave-focus.ts';
import { ChartPanel } from '../../inspector/machine/ChartPanel.tsx';
import { findLatestEvent } from '../../inspector/machine/highlights.ts';
import { useMachines } from '../../inspector/machine/queries.ts';
import { Statechart } from '../../inspector/machine/Statechart.tsx';
import { acting, chooseItem, locate } from '../acting.ts';
import { listOwnCommands, toCommandItem } from '../menus.ts';
import { useRun } from '../rows/use-run.ts';
import { listGivenCommands, useLiveData } from '../use-live.ts';
import { listEventButtons } from './event-buttons.ts';
import styles from './chart.module.css';

export function LiveChart({ lane }: { readonly lane: number }) {
  const trace = useRun()?.trace;
  const spec = useStore(live, (state) => state.spec);
  const node = trace?.nodes[lane]?.name;
  if (!trace || !spec || node === undefined) return null;
  const event = findLatestEvent(trace, lane, Infinity);
  return (
    <ChartPanel node={node} onClose={() => acting.setState({ lane: -1 })}>
      <Statechart spec={spec} trace={trace} lane={lane} event={event} />
      {trace.data.guide?.words?.isLiteral && <Events spec={spec} trace={trace} lane={lane} />}
    </ChartPanel>
  );
}

interface EventsProps {
  readonly spec: RunSpec;
  readonly trace: Trace;
  readonly lane: number;
}

function Events({ spec, trace, lane }: EventsProps) {
  const node = trace.nodes[lane]?.name ?? '';
  const items = useLiveData(({ view, spec: now }) => {
    const commands = view ? listOwnCommands(node, view.status) : [];
    return commands.map((command) => toCommandItem(command, listGivenCommands(now)));
  });
  const diagram = useMachines(spec)?.find((one) => one.node === node)?.diagram;
  const { value = null, runtime } = trace.stateAt(lane, trace.length - 1)?.parts[0] ?? {};
  if (!diagram || items.length === 0) return null;
  return (
    // A clicked button does not take the focus, so that Space plays instead of repeating it.
    <div
      role="group"
      aria-label={`Events of ${node}`}
      className={styles['events']}
      onMouseDown={leaveFocus}
    >
      {listEventButtons(items, diagram, value, runtime).map(({ item, isAccepted }) => (
        <button
          key={item.command}
          type="button"
          data-accepted={isAccepted || undefined}
          title={isAccepted ? undefined : 'The present state ignores this event'}
          onClick={(click) => chooseItem(item, locate(click))}
        >
          {item.label}
        </button>
      ))}
    </div>
  );
}
