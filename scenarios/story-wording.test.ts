/** Every authored step is short, and names the node that it is about. */
import { describe, expect, it } from 'vitest';
import { FAMILIES } from './families.ts';

const ROLES = [
  'process participant proposer acceptor server client node follower leader candidate worker',
  'replica thread writer reader owner member user general lieutenant subscriber',
].flatMap((line) => line.split(' '));

/** A sentence or a clause that starts with “a process”, “the other client” or the like. */
const VAGUE_SUBJECT = new RegExp(
  `(?:^|\\. |, and )(?:an?|one|another|this|that|the other) (?:${ROLES.join('|')})\\b`,
  'i',
);

function countSentences(text: string): number {
  return text.replaceAll(/`[^`]*`/g, 'code').match(/[.?!][*”)]*(?= |$)/g)?.length ?? 0;
}

describe.each(FAMILIES)('$id', ({ lessons, introductions = [] }) => {
  const stories = [...lessons.flatMap(({ variants }) => variants), ...introductions];
  const texts = [...new Set(stories.flatMap(({ story }) => story.map(({ text }) => text)))];

  it('has one sentence in each step', () => {
    expect(texts.filter((text) => countSentences(text) > 1)).toEqual([]);
  });

  it('has no step with an unnamed node as a subject', () => {
    expect(texts.filter((text) => VAGUE_SUBJECT.test(text))).toEqual([]);
  });
});
