/**
 * Light cone illustration at the top of the gallery. It shows an event, its causal past, its causal
 * future and the events concurrent with it.
 */
import styles from './plate.module.css';

const LANES = [34, 100, 166] as const;
const HERE = { x: 236, y: LANES[1] };

/** Each arrow is [start time, start lane, end time, end lane]. */
const REQUESTS = [
  [58, 0, 96, 1],
  [124, 2, 170, 1],
  [204, 0, 236, 1],
  [250, 1, 300, 2],
  [330, 0, 372, 1],
] as const;
const REPLIES = [
  [104, 1, 150, 0],
  [262, 1, 316, 0],
] as const;
const LOST_TO = [206, 134] as const;

export function HeroFigure() {
  return (
    <svg className={styles['plate']} viewBox="0 0 440 214" aria-hidden="true">
      <path
        className={styles['past']}
        d={`M${HERE.x} ${HERE.y} L204 34 V16 H14 V184 H124 V166 Z`}
      />
      <path
        className={styles['future']}
        d={`M${HERE.x} ${HERE.y} L316 34 V16 H426 V184 H300 V166 Z`}
      />
      {LANES.map((y) => (
        <rect key={y} className={styles['lane']} x="14" y={y - 5} width="412" height="10" rx="5" />
      ))}
      {REQUESTS.map((arrow) => (
        <Arrow key={arrow.join()} arrow={arrow} kind="request" />
      ))}
      {REPLIES.map((arrow) => (
        <Arrow key={arrow.join()} arrow={arrow} kind="reply" />
      ))}
      <path className={styles['request']} d={`M182 ${LANES[1]} L${LOST_TO.join(' ')}`} />
      <circle className={styles['dot']} cx="182" cy={LANES[1]} r="3" />
      <path className={styles['lost']} d="M201 129 l10 10 m0 -10 l-10 10" />
      <circle className={styles['ring']} cx={HERE.x} cy={HERE.y} r="11" />
      <circle className={styles['here']} cx={HERE.x} cy={HERE.y} r="5" />
      <text className={styles['before']} x="20" y="203">
        what could have caused it
      </text>
      <text className={styles['after']} x="420" y="203" textAnchor="end">
        what it could affect
      </text>
    </svg>
  );
}

interface ArrowProps {
  readonly arrow: readonly [number, number, number, number];
  readonly kind: 'request' | 'reply';
}

function Arrow({ arrow: [x1, from, x2, to], kind }: ArrowProps) {
  const [y1 = 0, y2 = 0] = [LANES[from], LANES[to]];
  const length = Math.hypot(x2 - x1, y2 - y1);
  const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length];
  const tip = [x2 - 5 * ux, y2 - 5 * uy] as const;
  const wing = (side: number) =>
    `${tip[0] - 8 * ux - side * 3.4 * uy} ${tip[1] - 8 * uy + side * 3.4 * ux}`;
  return (
    <g>
      <path className={styles[kind]} d={`M${x1} ${y1} L${tip.join(' ')}`} />
      <path
        className={styles['tip']}
        data-kind={kind}
        d={`M${tip.join(' ')} L${wing(1)} L${wing(-1)} Z`}
      />
      <circle className={styles['dot']} cx={x1} cy={y1} r="3" />
      <circle className={styles['dot']} cx={x2} cy={y2} r="3" />
    </g>
  );
}
