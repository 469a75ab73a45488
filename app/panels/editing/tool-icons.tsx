/** Tool icons. Each resembles the mark that the tool leaves in the diagram. */
import type { ToolId } from './tools.ts';

export function ToolIcon({ tool }: { readonly tool: ToolId }) {
  return (
    <svg
      width="18"
      height="18"
      viewBox="0 0 18 18"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.5"
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
    >
      <path d={PATHS[tool]} />
    </svg>
  );
}

const PATHS: Readonly<Record<ToolId, string>> = {
  // A message that ends in a cross.
  drop: 'M2 3l7 7M9.5 10.5l5 5M14.5 10.5l-5 5',
  // A clock.
  delay: 'M9 2.5a6.5 6.5 0 1 0 .01 0M9 5.5V9l2.5 2',
  // Two arrows from one send.
  duplicate: 'M2.5 3l12 7M11.5 10.6l3-.6-1.2-2.9M2.5 3l9 12M8.7 14l2.8 1-.1-3',
  // A lane interrupted by a cross.
  crash: 'M1.5 9h4M12.5 9h4M6.5 6.5l5 5M11.5 6.5l-5 5',
  pause: 'M1.5 9h3M13.5 9h3M7 4.5v9M11 4.5v9',
  // Hatching between two lanes.
  wall: 'M2 3.5h14M2 14.5h14M4.5 11.5l4-5M9 11.5l4-5',
};
