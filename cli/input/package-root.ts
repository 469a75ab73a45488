/** The package's folder. This code runs from the sources and from `lib/`, at different depths. */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

const MANIFEST = createRequire(import.meta.url).resolve('lightcone/package.json');

export const PACKAGE_ROOT: URL = new URL('.', pathToFileURL(MANIFEST));
