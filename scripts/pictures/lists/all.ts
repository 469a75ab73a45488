/** Every picture of the manual. */
import { AUTHORING } from './authoring.ts';
import { LEARNING } from './learning.ts';
import { SYSTEMS } from './systems.ts';
import { TEACHING } from './teaching.ts';
import { TESTING } from './testing.ts';
import type { PictureList } from '../picture.ts';

export const PICTURES: PictureList = {
  ...LEARNING,
  ...AUTHORING,
  ...TEACHING,
  ...TESTING,
  ...SYSTEMS,
};
