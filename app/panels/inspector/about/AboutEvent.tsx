/** Details of an event's message, operation or timer, with links to the related events. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Json } from '../../../../sim-core/base/json.ts';
import { goTo, player } from '../../../session/player.ts';
import type { OpenRecording } from '../../../run/open-run.ts';
import { diffValues } from '../../../trace-index/difference.ts';
import { Tree } from '../context/Tree.tsx';
import { Fold } from '../../../controls/Fold.tsx';
import { getFields, getFormatter, joinUnits } from '../../../text/format-data.ts';
import { getEventDetails, type DetailGroup, type DetailRow } from './rows.ts';
import styles from './about.module.css';

export interface AboutEventProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function AboutEvent({ run, event }: AboutEventProps) {
  const topics = useMemo(() => getEventDetails(run, event), [run, event]);
  return topics.map((about, place) => (
    <Fold
      key={about.title}
      name={place === 0 ? 'about' : 'operation'}
      title={about.title}
      defaultOpen={place === 0}
    >
      <Topic run={run} about={about} />
    </Fold>
  ));
}

function Topic({
  run,
  about: { rows, data },
}: {
  readonly run: OpenRecording;
  readonly about: DetailGroup;
}) {
  return (
    <dl className={styles['about']}>
      {rows.map((row) => (
        <Row key={`${row.name} ${row.words}`} run={run} row={row} />
      ))}
      <Payload run={run} data={data} />
    </dl>
  );
}

function Row({ run: { trace }, row }: { readonly run: OpenRecording; readonly row: DetailRow }) {
  const { name, words, event } = row;
  const isHere = useStore(player, ({ selected }) => selected === event);
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {event < 0 || isHere ? (
          joinUnits(words)
        ) : (
          <button type="button" onClick={() => player.setState(goTo(event, trace))}>
            {joinUnits(words)}
          </button>
        )}
      </dd>
    </div>
  );
}

function Payload({ run, data }: { readonly run: OpenRecording; readonly data: Json }) {
  const root = useMemo(() => diffValues('payload', data, data), [data]);
  if (Object.keys(getFields(data)).length === 0) return null;
  return (
    <div className={styles['payload']}>
      <dt>payload</dt>
      <dd>
        <Tree label="Payload" root={root} format={getFormatter(run.trace)} />
      </dd>
    </div>
  );
}
