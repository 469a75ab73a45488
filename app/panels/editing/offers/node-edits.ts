/** Edits of one node at a given time: its process, timers, clock and disk. */
import { formatTime } from '../../../../sim-core/base/time.ts';
import { edit, FAULT_DURATION, type Edit, type EditGroup } from './edit.ts';
import { listFaultEdits, type NodeTarget } from './fault-editors.ts';
import { formatIntervention } from './format-intervention.ts';
import { boundaryEdits } from './boundary-edits.ts';
import { getNodeName, type EditContext } from './edit-context.ts';
import { armedTimers, formatTimer } from './timers.ts';

/**
 * Returns the process edits first, then separate groups for messages and for the clock and disk.
 */
export function nodeGroups(context: EditContext, lane: number): readonly EditGroup[] {
  const node = getNodeName(context.run, lane);
  const { down = false, paused = false } = context.moment.nodes[lane] ?? {};
  const target = { ...context, node, down, paused };
  const processEdits = (['process', 'temporary', 'dataLoss'] as const).flatMap((section) =>
    listFaultEdits(section, target),
  );
  const timerAndStepEdits = [...timerEdits(context, lane), ...boundaryEdits(context, node)];
  const group = (name: string, ...sections: EditGroup['sections']): EditGroup => {
    return { about: 'node', name, sections };
  };
  return [
    group(`${node}, at ${formatTime(context.at)}`, processEdits, timerAndStepEdits),
    group(`${node}’s messages`, connectivityEdits(target)),
    group(
      `${node}’s clock and disk`,
      listFaultEdits('clock', target),
      listFaultEdits('disk', target),
    ),
  ];
}

function timerEdits(context: EditContext, lane: number): readonly Edit[] {
  const words = context.run.trace.data.guide?.words;
  return armedTimers(context, lane).map((timer) => {
    const hurry = { do: 'hurry', at: context.at, ...timer } as const;
    const title = formatIntervention(hurry, context.run.links, context.run.trace);
    return edit('hurry', `Fire ${formatTimer(timer, words)} now`, hurry, title);
  });
}

/** Returns the edits that restrict messages to and from the node. */
function connectivityEdits(target: NodeTarget): readonly Edit[] {
  const { run, at, node } = target;
  if (run.trace.nodes.length === 1) return [];
  const replies = { do: 'loseReplies', from: at, until: at + FAULT_DURATION, to: node } as const;
  return [
    ...listFaultEdits('messages', target),
    edit('loseReplies', `Drop every reply to it for ${formatTime(FAULT_DURATION)}`, replies),
  ];
}
