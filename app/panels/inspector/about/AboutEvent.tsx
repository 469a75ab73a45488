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
import { getRecordedDetails, LOG } from './recorded-rows.ts';
import type { DetailGroup, DetailRow } from './rows.ts';
import styles from './about.module.css';

const FILE: DetailGroup['title'] = 'From the file';

export interface AboutEventProps {
  readonly run: OpenRecording;
  readonly event: number;
}

export function AboutEvent({ run, event }: AboutEventProps) {
  const topics = useMemo(() => getRecordedDetails(run, event), [run, event]);
  const first = topics.find(({ title }) => title !== LOG);
  const nameFold = (about: DetailGroup) =>
    about.title === FILE
      ? 'file'
      : about.title === LOG
        ? 'log'
        : about === first
          ? 'about'
          : 'operation';
  return topics.map((about) => (
    <Fold
      key={about.title}
      name={nameFold(about)}
      title={about.title}
      defaultOpen={about === first || [FILE, LOG, 'Span'].includes(about.title)}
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
      {(shown) =>
        title === LOG ? (
          <pre className={styles['log']}>{shown.map(({ words }) => words).join('\n')}</pre>
        ) : (
          <dl className={styles['about']} data-file={title === FILE || undefined}>
            {shown.map((row, place) => (
              <Row key={`${row.name} ${place}`} run={run} row={row} />
            ))}
            <Payload run={run} data={data} />
          </dl>
        )
      }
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
