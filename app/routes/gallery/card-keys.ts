/** Gallery keyboard shortcuts: arrows between cards. */
import type { KeyboardEvent } from 'react';

/** Moves the focus between cards. Left and Right follow the tab order. Up and Down change rows. */
export function handleCardKeys(event: KeyboardEvent<HTMLElement>): void {
  const cards = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-card]')];
  const index = cards.findIndex((card) => card === document.activeElement);
  if (index < 0 || !event.key.startsWith('Arrow')) return;
  event.preventDefault();
  findNextCard(cards, index, event.key)?.focus();
}

function findNextCard(cards: readonly HTMLElement[], index: number, key: string) {
  if (key === 'ArrowRight') return cards[index + 1];
  if (key === 'ArrowLeft') return cards[index - 1];
  const here = getCardBox(cards[index]);
  const isDown = key === 'ArrowDown';
  const beyond = isDown ? cards.slice(index + 1) : cards.slice(0, index).reverse();
  const next = beyond.find((card) => getCardBox(card).top !== here.top);
  const row = beyond.filter((card) => getCardBox(card).top === getCardBox(next).top);
  const distance = (card: HTMLElement): number => Math.abs(getCardBox(card).left - here.left);
  return row.toSorted((a, b) => distance(a) - distance(b))[0];
}

function getCardBox(card: HTMLElement | undefined): {
  readonly top: number;
  readonly left: number;
} {
  return card?.closest('li')?.getBoundingClientRect() ?? { top: 0, left: 0 };
}
