/** Handlers of a live run. In the topology they replace the lab's selection and edits. */
import { createContext } from 'react';
import type { OpenRecording } from '../../model/run/open-run.ts';
import type { ClientPoint, ToolTarget } from '../../timeline/props.ts';

export interface LiveHandlers {
  /** Opens the actions on a node, a message or a partition. */
  readonly open: (run: OpenRecording, target: ToolTarget, at: ClientPoint) => void;
  /** Stops the clock until the returned function is called. */
  readonly hold: () => () => void;
  readonly partition: (sides: readonly (readonly string[])[], at: ClientPoint) => void;
}

export const LiveHandlersContext = createContext<LiveHandlers | null>(null);
