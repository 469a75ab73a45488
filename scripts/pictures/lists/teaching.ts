/** The pictures of the guides for teachers. */
import type { PictureList } from '../picture.ts';

export const TEACHING: PictureList = {};
