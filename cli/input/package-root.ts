/** The package's folder. This file is one level below it: in `cli`, or in `lib` when built. */
export const PACKAGE_ROOT: URL = new URL('../..', import.meta.url);
