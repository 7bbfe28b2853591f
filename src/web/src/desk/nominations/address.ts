import { room } from '../../base/figures.ts';
import type { Bilingual } from '../../i18n/text.ts';

/** Formats a nominee's flat. The form stores the building with its Chinese suffix, which English must leave out. */
export const formatAddress = (address: Parameters<typeof room>[0]): Bilingual =>
  room({ ...address, building: address.building.replace(/^([0-9A-Za-z]+)栋$/, '$1') });
