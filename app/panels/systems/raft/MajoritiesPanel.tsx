/**
 * Majorities panel. Shows the servers in each majority at the playhead, as a diagram and as text.
 */
import { useMemo, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Json } from '../../../../sim-core/base/json.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import { leaveFocus } from '../../../ui/page/leave-focus.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { currentEvent, goTo, player } from '../../../session/player.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { findFirstDisjoint } from './disjoint.ts';
import { RADIUS, SMALL_RADIUS, HEIGHT, WIDTH } from './layout.ts';
import { computeMajorities, type Contender, type Majorities } from './majorities-at.ts';
import {
  describeFaults,
  formatContender,
  summarizeMajorities,
  hasDisjointMajorities,
  describeContender,
} from './majority-text.ts';
import {
  buildScene,
  type DrawnContender,
  type MajoritiesScene,
  type PlacedServer,
} from './scene.ts';
import beside from '../../../ui/style/beside.module.css';
import styles from './majorities.module.css';

export default function MajoritiesPanel({ run }: { readonly run: OpenRecording }) {
  const { majorities, partitions, scene } = useMajorities(run);
  return (
    <section
      className={`${beside['panel']} ${styles['panel']}`}
      aria-label="Majorities"
      tabIndex={0}
    >
      <h2 data-apart={hasDisjointMajorities(majorities) || undefined}>
        {summarizeMajorities(majorities)}
      </h2>
      <Diagram scene={scene} />
      <Description majorities={majorities} partitions={partitions}>
        {!hasDisjointMajorities(majorities) && <JumpToDisjoint run={run} />}
      </Description>
    </section>
  );
}

/** Only the diagram and its title, for presenting. */
export function ProjectedMajorities({ run }: { readonly run: OpenRecording }) {
  const { majorities, scene } = useMajorities(run);
  return (
    <section className={styles['projected']} aria-label="Majorities">
      <Diagram scene={scene} />
      <h2 data-apart={hasDisjointMajorities(majorities) || undefined}>
        {summarizeMajorities(majorities)}
      </h2>
    </section>
  );
}

function useMajorities({ trace, spans, momentAt }: OpenRecording) {
  const event = useStore(player, (state) => currentEvent(state, trace));
  const until = findInputRange(trace, event).last;
  return useMemo(() => {
    const majorities = computeMajorities(trace, until);
    const partitions =
      until < 0 ? [] : momentAt(until).partitions.map(({ wall: partition }) => partition);
    return { majorities, partitions, scene: buildScene(spans, majorities, partitions) };
  }, [trace, spans, momentAt, until]);
}

/** Button that jumps to the first disjoint majorities in the run. */
function JumpToDisjoint({ run: { trace } }: { readonly run: OpenRecording }) {
  const event = useMemo(() => findFirstDisjoint(trace), [trace]);
  if (event === null) return null;
  return (
    <p className={styles['elsewhere']}>
      <Button
        onMouseDown={leaveFocus}
        onClick={({ currentTarget }) => {
          // On a phone, the diagram has scrolled out of view.
          currentTarget.closest('section')?.scrollTo(0, 0);
          player.setState(goTo(event, trace));
        }}
      >
        {`At ${formatRoundedTime(trace.at(event))}, two majorities share no server`}
      </Button>
    </p>
  );
}

function Diagram({
  scene: { servers, contenders, partitions },
}: {
  readonly scene: MajoritiesScene;
}) {
  return (
    <div className={`${beside['picture']} ${styles['picture']}`}>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden>
        {contenders.map(({ contender, side }) => (
          <path
            key={contender.name}
            className={styles['side']}
            style={getColors(contender)}
            data-majority={contender.hasMajority || undefined}
            d={side}
          />
        ))}
        {contenders.map((drawn) => (
          <Members key={drawn.contender.name} {...drawn} />
        ))}
        {partitions.map(({ from, to }) => (
          <path
            key={`${from.x} ${from.y} ${to.x}`}
            className={styles['wall']}
            d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
          />
        ))}
        {servers.map((server) => (
          <Server key={server.name} {...server} />
        ))}
        {contenders.map(({ contender, title, support }) => (
          <g key={contender.name} style={getColors(contender)} className={styles['words']}>
            {[title, support].map(({ at, text }) => (
              <text key={text} x={at.x} y={at.y}>
                {text}
              </text>
            ))}
          </g>
        ))}
      </svg>
    </div>
  );
}

/** Outlines the servers in a contender's configuration. */
function Members({ contender, members }: DrawnContender) {
  return (
    <g style={getColors(contender)}>
      {members.map((path) => (
        <path
          key={path}
          className={styles['members']}
          data-pending={contender.isPending || undefined}
          d={path}
        />
      ))}
    </g>
  );
}

/** Longer names do not fit in the circle. */
const SHORT = 3;

function Server({ name, at: { x, y }, role, isDown, contender }: PlacedServer) {
  const radius = role === 'votes' ? RADIUS : SMALL_RADIUS;
  return (
    <g
      className={styles['server']}
      style={contender ? getColors(contender) : undefined}
      data-role={role}
      data-does={contender?.does}
      data-down={isDown || undefined}
    >
      <circle cx={x} cy={y} r={radius} />
      <text x={x} y={name.length > SHORT ? y + radius + 8 : y}>
        {name}
      </text>
    </g>
  );
}

interface DescriptionProps {
  readonly majorities: Majorities;
  readonly partitions: readonly Json[];
  readonly children: ReactNode;
}

function Description({ majorities, partitions, children }: DescriptionProps) {
  const { contenders } = majorities;
  return (
    <div className={`${beside['told']} ${styles['told']}`}>
      <ul>
        {contenders.map((contender) => (
          <li key={contender.name} style={getColors(contender)}>
            <b>{formatContender(contender)}.</b>{' '}
            <span>{describeContender(contender).join(' ')}</span>
          </li>
        ))}
        {describeFaults(majorities, partitions).map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      {children}
      {contenders.length > 0 && (
        <Legend contenders={contenders} hasPartitions={partitions.length > 0} />
      )}
    </div>
  );
}

interface LegendProps {
  readonly contenders: readonly Contender[];
  readonly hasPartitions: boolean;
}

function Legend({ contenders, hasPartitions }: LegendProps) {
  return (
    <p className={styles['signs']}>
      <span data-sign="members">members</span>
      {contenders.some(({ isPending }) => isPending) && (
        <span data-sign="pending">pending: not yet committed</span>
      )}
      {hasPartitions && <span data-sign="wall">partition</span>}
      <span data-sign="side">supporters: have its last entry, or voted for it</span>
    </p>
  );
}

/** Uses the colours of the contender's term, as in the log tables. */
function getColors({ term }: Contender): CSSProperties {
  const color = `--term-${term % 6}`;
  return { '--own': `var(${color})`, '--own-soft': `var(${color}-soft)` } as CSSProperties;
}
