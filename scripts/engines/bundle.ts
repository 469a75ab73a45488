/** The test program as one script. It is built once, so that every engine gets the same bytes. */
import { bundle } from '../bundle.ts';

export function bundleProgramme(): Promise<string> {
  return bundle('scripts/engines/programme.ts', 'iife');
}
