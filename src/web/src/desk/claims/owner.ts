/** What a confirmation says about the new owner and, if it is missing from the roll, about the flat. */
import type { Schema } from '../../base/asked.ts';

export interface OwnerInput {
  share: string;
  certificate: string;
  guardian: string;
  /** Who is replaced; empty for all. */
  insteadOf: string;
  use: string;
  /** In m², as typed. */
  area: string;
  areaBasis: string;
}

export const FRESH: OwnerInput = {
  share: '',
  certificate: '',
  guardian: '',
  insteadOf: '',
  use: 'residential',
  area: '',
  areaBasis: 'register',
};

type Details = Pick<Schema<'Confirmation'>, 'id_number' | 'share' | 'certificate' | 'guardian' | 'instead_of' | 'unit'>;

/** The fields that belong to the decision `value`, without the empty ones. */
export function confirmation({ value, ...own }: OwnerInput & { value: string }, idNumber: string): Details {
  if (value === 'contact') return {};
  const [id, share, certificate, guardian, name] = [
    idNumber,
    own.share,
    own.certificate,
    own.guardian,
    own.insteadOf,
  ].map((text) => text.trim());
  return {
    ...(id && { id_number: id }),
    ...(share && { share }),
    ...(certificate && { certificate }),
    ...(guardian && { guardian }),
    ...(value === 'replaces' && name && { instead_of: name }),
    // What is no number becomes 0, which the service refuses at this field.
    ...(value === 'new_unit' && {
      unit: { use: own.use, area_centi_m2: Math.round(Number(own.area) * 100) || 0, area_basis: own.areaBasis },
    }),
  };
}
