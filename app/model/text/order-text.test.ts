import { expect, it } from 'vitest';
import { getFirstListed, formatOrderHeading } from './order-text.ts';

it('gives the order a heading that matches the verdict', () => {
  expect(formatOrderHeading('holds', 'car')).toBe('An order that explains every response');
  expect(formatOrderHeading('violated', 'car')).toBe('Longest valid order: car');
  expect(formatOrderHeading('violated', '')).toBe('Longest valid order');
  expect(formatOrderHeading('unknown', 'car')).toBe('Longest order found so far: car');
});

it('lists the last 12 steps of a long order, then 100 more each time', () => {
  expect(getFirstListed(1000, 0)).toBe(988);
  expect(getFirstListed(1000, 1)).toBe(888);
  expect(getFirstListed(1000, 10)).toBe(0);
});

it('lists all of a short order, and has no button for a single step', () => {
  expect(getFirstListed(0, 0)).toBe(0);
  expect(getFirstListed(12, 0)).toBe(0);
  expect(getFirstListed(13, 0)).toBe(0);
  expect(getFirstListed(14, 0)).toBe(2);
});
