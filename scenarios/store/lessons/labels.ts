/** Diagram labels for the store's messages and calls. Error names are shown as plain words. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';

/** Labels for replies that report an error. */
const ERROR_REPLIES: readonly string[] = [
  '{error=alias_not_found}{request.alias} not found',
  '{error=alias_not_found}not found',
  '{error=alias_already_exists}rejected: {request.alias} exists',
  '{error=alias_already_exists}already exists',
  '{error=alias_already_exists}exists',
  '{error=unmatched_content}rejected: {request.alias}={content}',
  '{error=unmatched_content}no match',
  '{error=wrong_peer}wrong node',
  '{error=unstable_hive}ring unstable',
  '{error=try_again}try again',
  '{error=no_memory}no memory',
  '{error=conflict}conflict: {request.alias} changed',
  '{error=conflict}conflict',
];

/**
 * Returns the labels for replies.
 * @param contents templates for the content that a `get` returns
 */
export function labelReplies(...contents: readonly string[]): readonly string[] {
  return [
    ...ERROR_REPLIES,
    ...contents.map((content) => `{request.type=get}${content}`),
    '{request.type=get_update}ok, replaced {content}',
    '{request.type=get_update}was {content}',
    '{request.type=get_remove}removed {content}',
    '{request.type=get_remove}{content}',
    '{request.type=compare_and_swap}{error=}ok, swapped',
    '{request.type=compare_and_swap}{error=}ok',
    '{request.type=get_stream}v{request.token}: {content}',
    'opened v{opened.token}',
  ];
}

export const LABELS: DiagramLabels = {
  messages: {
    get: ['get {alias}'],
    put: ['put {alias}={content}', 'put {content}'],
    update: ['update {alias}={content}', 'update {content}'],
    compare_and_swap: ['CAS {alias}: {comparand}→{content}', 'CAS {comparand}→{content}', 'CAS'],
    remove_if: ['remove_if {alias}={comparand}', 'remove_if'],
    remove_all: ['remove_all'],
    reply: labelReplies('{request.alias}={content}'),
    // 63993 is the id of `car` on the ring.
    find_successor: ['{id=63993}who owns car?', 'find_successor'],
    successor: ['successor is {successors.0.node}', 'ask {successors.0.node}'],
    migrate: ['send my entries', 'migrate'],
    migrant: ['transfer {alias}={content}', 'transfer {alias}'],
    replicate: ['replicate car={entries.car.content}', 'copy {entries.car.content}'],
    replicated: ['copy stored', 'stored'],
  },
  operations: {
    get: [
      '{error=alias_not_found}get {key}: not found',
      '{error=alias_not_found}not found',
      '{error=wrong_peer}get {key}: wrong node',
      '{error=wrong_peer}wrong node',
    ],
    put: [
      '{outcome=ok}put {key}={content}: ok',
      '{outcome=ok}put {content}: ok',
      '{outcome=ok}put: ok',
      '{error=alias_already_exists}put {key}={content}: rejected',
      '{error=alias_already_exists}put: rejected',
      '{error=alias_already_exists}rejected',
    ],
    remove_if: [
      '{outcome=ok}remove_if {comparand}: ok',
      '{outcome=fail}remove_if {comparand}: rejected',
      '{outcome=fail}rejected',
    ],
    compare_and_swap: [
      '{outcome=ok}CAS {comparand}→{content}: ok',
      '{outcome=ok}CAS  ok',
      '{error=unmatched_content}CAS {comparand}→{content}: rejected',
      '{error=unmatched_content}CAS  rejected',
    ],
  },
};
