/** Diagram settings shared by the ring lessons. */
import type { HeldValue } from '../../sim-core/lesson/lesson.ts';

/**
 * The member list that a member is using. It hides the state labels on a lane, so use it only in
 * lessons where the list matters more than who is stopped.
 */
export const LIST: HeldValue = { name: 'list', part: 'member', path: ['members'] };
