/** The details sent when a registration is approved: the new owner and, if it is missing from the roll, the flat. */
import type { Schema } from '../../base/query.ts';

export const EMPTY_OWNER = {
  share: '',
  certificate: '',
  guardian: '',
  /** The name of the owner to replace, or empty to replace all owners. */
  insteadOf: '',
  use: 'residential' as Schema<'UnitUse'>,
  /** The area in m², as entered. */
  area: '',
  areaBasis: 'register' as Schema<'AreaBasis'>,
};

export type OwnerInput = typeof EMPTY_OWNER;

type Details = Pick<Schema<'Confirmation'>, 'id_number' | 'share' | 'certificate' | 'guardian' | 'instead_of' | 'unit'>;

/** Returns the non-empty fields that apply to the decision `value`. */
export function confirmation({ value, ...input }: OwnerInput & { value: string }, idNumber: string): Details {
  if (value === 'contact') return {};

  const id = idNumber.trim();
  const share = input.share.trim();
  const certificate = input.certificate.trim();
  const guardian = input.guardian.trim();
  const name = input.insteadOf.trim();

  return {
    ...(id && { id_number: id }),
    ...(share && { share }),
    ...(certificate && { certificate }),
    ...(guardian && { guardian }),
    ...(value === 'replaces' && name && { instead_of: name }),
    // An invalid area is sent as 0, so that the server reports an error for this field.
    ...(value === 'new_unit' && {
      unit: { use: input.use, area_centi_m2: Math.round(Number(input.area) * 100) || 0, area_basis: input.areaBasis },
    }),
  };
}
