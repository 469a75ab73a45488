/**
 * Story tests. Each file is its own expectation, and `vitest -u` rewrites the text after each
 * `----`. Read the diff before you commit it, because that diff is the change in behaviour.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

/** @param runStory runs a story and returns the text that its file should contain */
export function testStories(directory: URL, runStory: (story: string) => string): void {
  const stories = readdirSync(directory).filter((name) => name.endsWith('.txt'));
  it.each(stories)('matches the story %s', async (name) => {
    const file = new URL(name, directory);
    await expect(runStory(readFileSync(file, 'utf8'))).toMatchFileSnapshot(fileURLToPath(file));
  });
}
