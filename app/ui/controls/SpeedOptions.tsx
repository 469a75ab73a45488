/** The options of a playback speed menu. A link may name a speed that is not in the usual list. */

interface SpeedOptionsProps {
  readonly speeds: readonly number[];
  readonly current: number;
}

export function SpeedOptions({ speeds, current }: SpeedOptionsProps) {
  return [...new Set([...speeds, current])]
    .sort((a, b) => a - b)
    .map((option) => (
      <option key={option} value={option}>
        {option}×
      </option>
    ));
}
