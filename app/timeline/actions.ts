/** Actions on a clicked message or node: where they are offered, and where their menu opens. */
import { createContext } from 'react';
import type { Point } from '../model/canvas/geometry.ts';

/** True where a click opens the menu of actions, or `messages` if only they do. */
export const HasActions = createContext<boolean | 'messages'>(false);

/** A point in the viewport, in CSS pixels. */
export interface MenuPlace extends Point {
  /**
   * What was clicked: a point in the diagram, a lane's name, or a node of the topology. The menu
   * then starts with the most useful actions. A context menu has no opener, and lists them all.
   */
  readonly opener?: 'point' | 'name' | 'node';
}
