/** The test program as one script. It is built once, so that every engine gets the same bytes. */
import { bundle } from '../build/bundle.ts';

export function bundleProgram(): Promise<string> {
  return bundle('scripts/engines/program.ts', 'iife');
}
