/**
 * The seed of property tests. It is fixed, so that the tests fail only after a code change. Set
 * LIGHTCONE_SEED to try another seed. fast-check prints the seed with every failure.
 */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['LIGHTCONE_SEED'] ?? 2012) });
