/**
 * Builds the page (`dist`) and the library with the CLI (`lib`) side by side, each only if it is
 * stale. npm runs this on install and pack, and so does `npm start`. It is plain JavaScript so that
 * it can report missing build tools.
 */
import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isFresh, LIBRARY, PAGE, runStamped } from '../cli/build-stamp.js';
import { reportStage } from './build/stage.js';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

const stale = [PAGE, LIBRARY].filter((build) => !isFresh(ROOT, build));
if (stale.length > 0) {
  try {
    // Always build for production, whatever the shell or a test runner has set.
    process.env['NODE_ENV'] = 'production';
    process.chdir(ROOT);
    const vite = await import('vite');
    process.stdout.write('Building Lightcone …\n');
    const builds = stale.map((build) => {
      const work = runStamped(ROOT, build, (addInput) =>
        vite.build({
          root: ROOT,
          configFile: join(ROOT, build.configFile),
          logLevel: 'warn',
          plugins: [reportInputs(addInput)],
          worker: { plugins: () => [reportInputs(addInput)] },
        }),
      );
      return reportStage(build.name, work);
    });
    await Promise.all(builds);
  } catch (error) {
    process.stderr.write(`Lightcone is not built. ${describeFailure(error)}\n`);
    process.exitCode = 1;
  }
}

/**
 * Reports the module graph and the imports of the config file, so that a stamp also covers files
 * outside the build's source folders. The lock files cover installed packages.
 *
 * @param {(path: string) => void} addInput
 * @returns {import('vite').Plugin}
 */
function reportInputs(addInput) {
  /** @param {string} id */
  const report = (id) => {
    const [file = ''] = id.split('?');
    if (!isAbsolute(file) || !existsSync(file)) return;
    const path = relative(ROOT, file).replaceAll(sep, '/');
    if (!path.includes('node_modules/')) addInput(path);
  };
  return {
    name: 'lightcone:inputs',
    enforce: 'pre',
    configResolved: (config) =>
      config.configFileDependencies.forEach((file) => report(resolve(file))),
    load: report,
  };
}

/** @param {unknown} error */
function describeFailure(error) {
  const isMissing = /** @type {NodeJS.ErrnoException} */ (error).code === 'ERR_MODULE_NOT_FOUND';
  return isMissing
    ? 'Its build tools are missing. Run “npm ci” without --omit=dev to install them.'
    : String(error);
}
