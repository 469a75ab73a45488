/** Diagram labels for FlowKit's HTTP requests, registry scripts and SQL statements. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';

/** Prefixes each template with the conditions under which it applies. */
function given(conditions: string, ...templates: readonly string[]): string[] {
  return templates.map((template) => conditions + template);
}

const HTTP_REPLIES = [
  '{status=200}200 OK',
  ...given('{status=202}', '202 Accepted', 'HTTP 202'),
  ...given('{status=303}', '303 See Other', 'HTTP 303'),
  ...given('{status=404}', '404 Not Found', 'HTTP 404'),
  ...given('{status=500}', '500 Server Error', 'HTTP 500'),
  'HTTP {status}',
];

const STATES = ['queued', 'executing', 'completed', 'errored', 'cancelled', 'resetting'];

const BACKEND_REPLIES = [
  ...given('{body.state=awol}', 'unknown query', 'unknown'),
  ...STATES.map((state) => `{body.state=${state}}${state}`),
];

const REDIS_REPLIES = [
  ...given('{request.script=look}{value=known}', '{request.keys} has not started', 'not started'),
  ...STATES.flatMap((state) => {
    return given(`{request.script=look}{value=${state}}`, `{request.keys} is ${state}`, state);
  }),
  ...given('{value.1=accepted}', 'ok: {value.0}', 'ok'),
  ...given('{value.1=rejected}', 'rejected: still {value.0}', 'rejected'),
  ...given('{request.type=GET}', '{request.key} is {value}', '{value}'),
  '{request.type=SETNX}{value=1}set',
  '{request.type=SETNX}{value=0}already set',
  '{request.type=HSET}{error=}ok',
];

const DATABASE_REPLIES = [
  ...given('{request.type=SELECT EXISTS}{value=no}', 'no table {request.table}', 'no table'),
  ...given('{request.type=SELECT EXISTS}{value=yes}', 'table {request.table} exists', 'exists'),
  '{request.type=SELECT}{error=}rows of {request.query}',
  '{request.type=CREATE TABLE}{error=}{value=}{request.query} is built',
  '{request.type=CREATE TABLE}{value=yes}already exists',
];

export const LABELS: DiagramLabels = {
  messages: {
    'POST run': ['POST /run {query}', 'run {query}'],
    'GET poll': ['GET /poll {query}', 'poll {query}'],
    'GET get': ['GET /get {query}', 'get {query}'],
    run_query: ['run_query {body.query}', 'run {body.query}'],
    poll_query: ['poll_query {body.query}', 'poll {body.query}'],
    get_query_params: ['may the user see {body.query}?', 'check access'],
    EVAL: [
      ...given('{script=look}', 'state of {keys}?', '{keys}’s state?'),
      ...given('{script=error}', 'report: {keys} failed', '{keys} failed'),
      ...given('{script=finish}', 'report: {keys} finished', '{keys} finished'),
      '{script=finish_resetting}reset done',
      '{script=tidy}reset {keys}',
      ...['queue', 'execute', 'cancel', 'reset', 'renew'].map((script) => {
        return `{script=${script}}${script} {keys}`;
      }),
    ],
    GET: ['GET {key}'],
    SETNX: ['SETNX {key}={value}', 'SETNX {key}'],
    HSET: ['add rule {field}→{value}', '{field}→{value}'],
    'SELECT EXISTS': ['table {table} exists?', 'table {table}?'],
    SELECT: ['compute {query}'],
    'CREATE TABLE': [
      'CREATE TABLE {query}',
      '{isWorkedOut=yes}store {query}',
      '{isWorkedOut=}compute {query}',
    ],
    reply: [...HTTP_REPLIES, ...BACKEND_REPLIES, ...REDIS_REPLIES, ...DATABASE_REPLIES],
  },
  operations: {
    store: ['{outcome=ok}submit {key}', '{outcome=pending}submit {key}'],
    look: ['{outcome=ok}look up {key}', '{outcome=pending}look up {key}'],
    cancel: ['{result=cancelled}cancel {key}'],
    run: ['{outcome=ok}run {key} → accepted', '{outcome=ok}accepted'],
    get: [
      ...given('{error=404 FileNotFoundError}', 'get {key} → error 404', 'error 404'),
      ...given('{error=500 FlowclientConnectionError}', 'get {key} → error 500', 'error 500'),
    ],
    SELECT: ['computing {key}'],
    'CREATE TABLE': ['building table {key}', 'table {key}'],
  },
};
