/** Editable numeric parameters of an intervention. Most of them are times. */
import type { Intervention } from '../../session/undo/history.ts';
import { listFaultNumbers } from './offers/fault-editors.ts';
import { timeField, type NumberField } from './offers/number-field.ts';

export function getNumberFields(intervention: Intervention): readonly NumberField[] {
  switch (intervention.do) {
    case 'delay':
      return [timeField('by', intervention.by, (by) => ({ ...intervention, by }), 1)];
    case 'deliver':
    case 'hurry':
      return [timeField('at', intervention.at, (at) => ({ ...intervention, at }))];
    case 'loseReplies':
      return [
        {
          ...timeField('from', intervention.from, (from) => ({ ...intervention, from })),
          most: intervention.until - 1,
        },
        timeField(
          'until',
          intervention.until,
          (until) => ({ ...intervention, until }),
          intervention.from + 1,
        ),
      ];
    case 'fault':
      return [
        timeField('at', intervention.at, (at) => ({ ...intervention, at })),
        ...listFaultNumbers(intervention.fault).map((field) => ({
          ...field,
          with: (value: number) => ({ ...intervention, fault: field.with(value) }),
        })),
      ];
    case 'swarm':
      return [timeField('until', intervention.until, (until) => ({ ...intervention, until }), 1)];
    default:
      return [];
  }
}

/**
 * Converts typed text to the field's stored unit. Returns null if it is invalid or out of range.
 */
export function parseNumber({ unit, least, most }: NumberField, typed: string): number | null {
  if (!/^\s*-?\d+(\.\d+)?\s*$/.test(typed)) return null;
  const value = Math.round(Number(typed) * (unit === 'ms' ? 1000 : 1));
  return value >= least && value <= most ? value : null;
}

export function formatNumberField({ unit, value }: NumberField): string {
  return String(unit === 'ms' ? value / 1000 : value);
}
