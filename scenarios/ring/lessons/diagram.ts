/** Diagram settings shared by the ring lessons. */
import type { HeldValue } from '../../../sim-core/lesson/lesson.ts';

/**
 * Shows a member's current list along its lane. This hides the lane's state labels, so use it only
 * in lessons where the list matters more than who is stopped.
 */
export const LIST: HeldValue = { name: 'list', part: 'member', path: ['members'] };
