/**
 * Alternatives of a move: the same action with other decisions (`kernel/world/decisions.ts`). A
 * plain move takes the first option of each choice and passes every crash point. Taking it reveals
 * the other options, and each of those may reveal further choices.
 */
import { canonical } from '../../base/json.ts';
import type { DecisionLog, SearchDecisions } from '../../kernel/world/decisions.ts';
import type { Move } from './moves.ts';

/** What a step decided, and the moves that decide otherwise. */
export interface DecisionResult {
  readonly choices: readonly string[];
  /** The number of options of each choice, and then the number of crash points. */
  readonly widths: readonly number[];
  readonly alternatives: readonly Move[];
}

/**
 * Returns null if the step had nothing to decide.
 * @param crashAccount the account for the move with a crash inside it, or null if it can have none
 */
export function findAlternatives(
  move: Move,
  log: DecisionLog,
  crashAccount: number | null,
): DecisionResult | null {
  const crashPoints = crashAccount === null ? 0 : log.crashPoints;
  if (log.choices.length + crashPoints === 0) return null;
  const choices = log.choices.map(({ picked }) => picked);
  const widths = [...log.choices.map(({ options }) => options.length), crashPoints];
  if (move.decisions?.crashAt !== undefined) return { choices, widths, alternatives: [] };
  const fixed = move.decisions?.choices?.length ?? 0;
  const others = log.choices.flatMap(({ options, picked }, index) => {
    const rest = index < fixed ? [] : options.filter((option) => option !== picked);
    return rest.map((option) =>
      varyMove(move, { ...move.decisions, choices: [...choices.slice(0, index), option] }),
    );
  });
  const crashes = Array.from({ length: crashPoints }, (_, index) =>
    varyMove(
      move,
      { ...move.decisions, choices, crashAt: index + 1 },
      crashAccount ?? move.account,
    ),
  );
  return { choices, widths, alternatives: [...others, ...crashes] };
}

/** Returns the move with these decisions. Equal decisions give the same object. */
export function varyMove(move: Move, decisions: SearchDecisions, account = move.account): Move {
  const plain = move.plain ?? move;
  const key = canonical([decisions.choices ?? [], decisions.crashAt, account, decisions.at]);
  const known = (plain.variants ??= new Map<string, Move>()).get(key);
  if (known) return known;
  const { does, text, node, priority } = plain;
  const variant = { does, text, node, priority, account, steps: new Map(), decisions, plain };
  plain.variants.set(key, variant);
  return variant;
}
