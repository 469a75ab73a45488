/** The pictures of each system's main race. */
import type { PictureList } from '../picture.ts';

export const SYSTEMS: PictureList = {};
