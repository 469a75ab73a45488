/** The claim that Lightcone adds to a user's protocol if it has a claim about its history. */
export const CALLS_RETURN = 'every-operation-returns';
