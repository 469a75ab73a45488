/** Edit tools. The selected tool applies one edit to whatever the user clicks next. */
import type { TargetKind } from '../../timeline/aim.ts';

export type ToolId = 'drop' | 'delay' | 'duplicate' | 'crash' | 'pause' | 'wall';

export interface Tool {
  readonly id: ToolId;
  /** Label, including the kind of target: "Crash a node". */
  readonly name: string;
  /** Kind of target. The diagram highlights such targets under the pointer. */
  readonly aim: TargetKind;
  readonly hint: string;
  /** Edit ids. The tool applies the first edit that the target allows. */
  readonly edits: readonly string[];
}

export const TOOLS: readonly Tool[] = [
  {
    id: 'drop',
    name: 'Drop a message',
    aim: 'message',
    hint: 'Choose a message.',
    edits: ['drop'],
  },
  {
    id: 'delay',
    name: 'Delay a message',
    aim: 'message',
    hint: 'Choose a message. Each click adds 10 ms.',
    edits: ['delay'],
  },
  {
    id: 'duplicate',
    name: 'Duplicate a message',
    aim: 'message',
    hint: 'Choose a message.',
    edits: ['duplicate'],
  },
  {
    id: 'crash',
    name: 'Crash a node',
    aim: 'lane',
    hint: 'Choose a point on a lane.',
    edits: ['crash', 'restart'],
  },
  {
    id: 'pause',
    name: 'Pause a node',
    aim: 'lane',
    hint: 'Choose a point on a lane.',
    edits: ['pause', 'resume'],
  },
  {
    id: 'wall',
    name: 'Partition the network',
    aim: 'gap',
    hint: 'Choose a point between two lanes.',
    edits: ['partition', 'isolate'],
  },
];

export function findTool(id: ToolId | null): Tool | null {
  return TOOLS.find((tool) => tool.id === id) ?? null;
}
