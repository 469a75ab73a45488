/** Every picture of the manual. */
import { AUTHORING } from './lists/authoring.ts';
import { LEARNING } from './lists/learning.ts';
import { SYSTEMS } from './lists/systems.ts';
import { TEACHING } from './lists/teaching.ts';
import { TESTING } from './lists/testing.ts';
import type { PictureList } from './picture.ts';

export const PICTURES: PictureList = {
  ...LEARNING,
  ...AUTHORING,
  ...TEACHING,
  ...TESTING,
  ...SYSTEMS,
};
