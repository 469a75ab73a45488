import { expect, it } from 'vitest';
import { firstListed, orderHeading } from './order-words.ts';

it('gives the order a heading that matches the verdict', () => {
  expect(orderHeading('holds', 'car')).toBe('An order that explains every response');
  expect(orderHeading('violated', 'car')).toBe('Longest valid order: car');
  expect(orderHeading('violated', '')).toBe('Longest valid order');
  expect(orderHeading('unknown', 'car')).toBe('Longest order found so far: car');
});

it('lists the last 12 steps of a long order, then 100 more each time', () => {
  expect(firstListed(1000, 0)).toBe(988);
  expect(firstListed(1000, 1)).toBe(888);
  expect(firstListed(1000, 10)).toBe(0);
});

it('lists all of a short order, and has no button for a single step', () => {
  expect(firstListed(0, 0)).toBe(0);
  expect(firstListed(12, 0)).toBe(0);
  expect(firstListed(13, 0)).toBe(0);
  expect(firstListed(14, 0)).toBe(2);
});
