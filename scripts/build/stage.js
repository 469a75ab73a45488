/** Progress of the build. It is plain JavaScript, like `prepare.js`. */

/**
 * Prints a line when the work ends. Stages overlap, so the time counts from the build's start.
 *
 * @template T
 * @param {string} name
 * @param {Promise<T>} work
 */
export async function reportStage(name, work) {
  const result = await work;
  process.stdout.write(`${process.uptime().toFixed(0).padStart(4)} s  built ${name}\n`);
  return result;
}
