/** Search help with clickable examples. */
import { Popover } from 'radix-ui';
import { formatListOrNone } from '../../../sim-core/lesson/resolve.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findEvents, player } from '../../session/player.ts';
import { FIELDS, quoteValue } from './query.ts';
import { getNodeNames } from './search.ts';
import { getContent, hasLogicalTime, type Content } from '../../../sim-core/trace/annotations.ts';
import styles from './query.module.css';
import controls from '../../ui/style/controls.module.css';

export function FindHelp({ trace }: { readonly trace: Trace }) {
  return (
    <Popover.Root modal={false}>
      <Popover.Trigger
        className={controls['icon'] ?? ''}
        aria-label="How to search"
        title="How to search"
      >
        ?
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className={styles['help'] ?? ''}
          side="top"
          align="end"
          sideOffset={6}
          aria-label="How to search"
        >
          <p>
            Plain words match the event text{trace.data.annotations && ' and the details'}. Use a
            field for a more precise search.
          </p>
          <ul>
            {createExamples(trace).map(([text, words]) => (
              <li key={text}>
                <Popover.Close
                  className={styles['example'] ?? ''}
                  onClick={() => player.setState(findEvents(text))}
                >
                  <code>{text}</code>
                </Popover.Close>
                <span>{words}</span>
              </li>
            ))}
          </ul>
          <p>
            The fields are {formatListOrNone(FIELDS)}. All terms must match. A leading minus negates
            a term.
          </p>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

type Example = readonly [find: string, words: string];

function createExamples(trace: Trace): readonly Example[] {
  const [first = 'A'] = getNodeNames(trace);
  const [specific, general] = EXAMPLES[getContent(trace.data)];
  return [
    [`node=${quoteValue(first)}`, `events on ${first}’s lane`],
    ...specific,
    [hasLogicalTime(trace.data) ? 'at>10 at<=20' : 'at>10ms at<=20ms', 'events in a time range'],
    ...general,
  ];
}

const CONE_EXAMPLES: readonly Example[] = [
  ['past', 'possible causes of the selected event'],
  ['concurrent', 'events concurrent with the selected one'],
];

/** For each kind of content: the examples before the time range, and those after it. */
const EXAMPLES: Readonly<Record<Content, readonly [readonly Example[], readonly Example[]]>> = {
  messages: [
    [
      ['kind=lose', 'lost messages'],
      ['kind=lose -why=partition', '… except those lost to a partition'],
    ],
    [
      ['"received reply"', 'an exact phrase'],
      ['-sent', 'events without this word'],
      ...CONE_EXAMPLES,
    ],
  ],
  history: [[['why=info', 'unknown outcomes']], [['"process=3"', 'a field of the file']]],
  spans: [
    [
      ['why=fail', 'failed spans'],
      ['"http.method=GET"', 'an attribute'],
    ],
    [
      ['past', 'ancestors of the selected span'],
      ['future', 'its descendants'],
    ],
  ],
  log: [[['"timed out"', 'an exact phrase']], CONE_EXAMPLES],
};
