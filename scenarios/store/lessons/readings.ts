/** Readings that several of this family's lessons share. */
import type { Reading } from '../../../sim-core/lesson/lesson.ts';

export const CASSANDRA_DYNAMO: Reading = {
  title: 'Apache Cassandra, Dynamo: consistent hashing and replication',
  url: 'https://cassandra.apache.org/doc/latest/architecture/dynamo',
};
