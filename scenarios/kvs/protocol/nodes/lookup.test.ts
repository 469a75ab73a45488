import { describe, expect, it } from 'vitest';
import { ERRNO } from '../flux/index.ts';
import { lookup } from './lookup.ts';
import { computeBlobref, val, type Cache, type Dir } from './treeobj.ts';

const piece = val('piece');
const job: Dir = {
  type: 'dir',
  data: { state: val('running'), log: { type: 'valref', data: [computeBlobref(piece)] } },
};
const root: Dir = { type: 'dir', data: { job: { type: 'dirref', data: [computeBlobref(job)] } } };
const rootref = computeBlobref(root);
const all: Cache = Object.fromEntries([root, job, piece].map((one) => [computeBlobref(one), one]));

describe('a lookup', () => {
  it.each([
    ['a value', 'job.state', [], val('running')],
    ['a value in chunks', 'job.log', [], piece],
    ['a directory with READDIR', 'job', ['READDIR'], job],
    ['the root', '.', ['READDIR'], root],
    ['the object itself', 'job.log', ['TREEOBJ'], job.data['log']],
    ['nothing for a missing key', 'job.start', [], null],
    ['nothing below a value', 'job.state.x', [], null],
    ['nothing for an Object.prototype property', 'job.constructor', [], null],
  ])('finds %s', (_, key, flags, found) => {
    expect(lookup(all, { key, flags, rootref })).toEqual({ is: 'found', val: found });
  });

  it.each([
    ['a directory read as a value', 'job', [], ERRNO.EISDIR],
    ['a value read as a directory', 'job.state', ['READDIR'], ERRNO.ENOTDIR],
    ['chunks read as a directory', 'job.log', ['READDIR'], ERRNO.ENOTDIR],
    ['a value read as a link', 'job.state', ['READLINK'], ERRNO.EINVAL],
  ])('rejects %s', (_, key, flags, errnum) => {
    expect(lookup(all, { key, flags, rootref })).toEqual({ is: 'error', errnum });
  });

  it.each([
    ['the root', {}, rootref],
    ['a directory on the path', { [rootref]: root }, computeBlobref(job)],
    ['a chunk', { [rootref]: root, [computeBlobref(job)]: job }, computeBlobref(piece)],
  ])('reports %s as missing', (_, cache, ref) => {
    expect(lookup(cache, { key: 'job.log', flags: [], rootref })).toEqual({
      is: 'missing',
      refs: [ref],
    });
  });
});
