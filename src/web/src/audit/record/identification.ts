/** What proves a voter, next to the slip. The verifier's page imports this, so it must not import the rules' parser. */
export const IDENTIFICATIONS = ['sms', 'witness', 'official', 'digits', 'photo', 'two_witnesses'] as const;
export type Identification = (typeof IDENTIFICATIONS)[number];
