/** The pictures of the guides for writing protocols, lessons and assignments. */
import type { PictureList } from '../picture.ts';

export const AUTHORING: PictureList = {};
