/** Details of an event's message, operation or timer, with links to the related events. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Json } from '../../../../sim-core/base/json.ts';
import { goTo, player } from '../../../session/player.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { diffValues } from '../../../model/trace-index/difference.ts';
import { Tree } from '../context/Tree.tsx';
import { Fold } from '../../../ui/controls/Fold.tsx';
import { getFields, getFormatter, joinUnits } from '../../../model/text/format-data.ts';
import { LongList, LongText } from './Expandable.tsx';
import { getRecordedDetails } from './recorded-rows.ts';
import type { DetailGroup, DetailRow } from './rows.ts';
import styles from './about.module.css';

const FILE: DetailGroup['title'] = 'From the file';

export interface AboutEventProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function AboutEvent({ run, event }: AboutEventProps) {
  const topics = useMemo(() => getRecordedDetails(run, event), [run, event]);
  return topics.map((about, place) => (
    <Fold
      key={about.title}
      name={about.title === FILE ? 'file' : place === 0 ? 'about' : 'operation'}
      title={about.title}
      defaultOpen={place === 0 || about.title === FILE || about.title === 'Span'}
    >
      <Topic run={run} about={about} />
    </Fold>
  ));
}

function Topic({
  run,
  about: { title, rows, data },
}: {
  readonly run: OpenRecording;
  readonly about: DetailGroup;
}) {
  return (
    <LongList items={rows}>
      {(shown) => (
        <dl className={styles['about']} data-file={title === FILE || undefined}>
          {shown.map((row, place) => (
            <Row key={`${row.name} ${place}`} run={run} row={row} />
          ))}
          <Payload run={run} data={data} />
        </dl>
      )}
    </LongList>
  );
}

function Row({
  run: { trace, recorded },
  row,
}: {
  readonly run: OpenRecording;
  readonly row: DetailRow;
}) {
  const { name, words, event } = row;
  const isHere = useStore(player, ({ selected }) => selected === event);
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {event < 0 || isHere ? (
          recorded ? (
            <LongText text={words} />
          ) : (
            joinUnits(words)
          )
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
