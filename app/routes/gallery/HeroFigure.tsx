/** The illustration at the top of the gallery: a Raft cluster whose old leader has crashed. */
import type { Point } from '../../model/canvas/geometry.ts';
import styles from './plate.module.css';

const SERVERS = [
  { x: 130, y: 34, is: 'leader', terms: [0, 0, 1, 1] },
  { x: 226, y: 98, is: 'follower', terms: [0, 0, 1, 1] },
  { x: 190, y: 184, is: 'follower', terms: [0, 0, 1] },
  { x: 70, y: 184, is: 'down', terms: [0, 0] },
  { x: 34, y: 98, is: 'follower', terms: [0, 0, 1] },
] as const;

const [LEADER, ...FOLLOWERS] = SERVERS;

/** How far each message has come, from the leader to a follower. */
const PROGRESS = [0.38, 0.68, 0.45, 0.62];

export function HeroFigure() {
  return (
    <svg className={styles['plate']} viewBox="0 0 440 214" aria-hidden="true">
      {FOLLOWERS.map((server, n) => (
        <Message key={n} to={server} progress={PROGRESS[n] ?? 0} isReply={n === 0} />
      ))}
      {SERVERS.map(({ x, y, is, terms }, n) => (
        <g key={n} className={styles['server']} data-is={is}>
          <circle cx={x} cy={y} r="24" />
          <text x={x} y={y}>{`S${n + 1}`}</text>
          {is === 'down' && <path d={`M${x + 12} ${y - 26} l14 14 m0 -14 l-14 14`} />}
          <Log row={n} terms={terms} />
        </g>
      ))}
    </svg>
  );
}

interface MessageProps {
  readonly to: Point;
  readonly progress: number;
  readonly isReply: boolean;
}

function Message({ to, progress, isReply }: MessageProps) {
  const x = LEADER.x + (to.x - LEADER.x) * progress;
  const y = LEADER.y + (to.y - LEADER.y) * progress;
  return (
    <>
      <path className={styles['link']} d={`M${LEADER.x} ${LEADER.y} L${to.x} ${to.y}`} />
      <circle className={styles[isReply ? 'reply' : 'request']} cx={x} cy={y} r="6" />
    </>
  );
}

function Log({ row, terms }: { readonly row: number; readonly terms: readonly number[] }) {
  const y = 28 + 34 * row;
  return (
    <g className={styles['log']}>
      <text x="296" y={y + 13}>{`S${row + 1}`}</text>
      {terms.map((term, index) => (
        <rect
          key={index}
          x={316 + 30 * index}
          y={y}
          width="27"
          height="26"
          rx="4"
          data-term={term}
        />
      ))}
    </g>
  );
}
