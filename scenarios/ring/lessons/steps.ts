/** Story steps shared by the ring lessons. */
import type { Beat } from '../../shared/vocabulary.ts';
import { RESIZE_STARTS } from './patterns.ts';

export const STOPS_ALL: Beat = {
  when: RESIZE_STARTS,
  text: 'The Master starts the resize and tells all members to stop.',
  label: 'Master stops all members',
};
