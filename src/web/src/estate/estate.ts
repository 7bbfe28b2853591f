/** The estate that this page is about. */
import type { Schema } from '../base/asked.ts';

export type Estate = Schema<'PublicEstate'>;

/** As the page's address names it. */
export const estateId = location.pathname.split('/')[2] ?? '';

/** Path of something public about this estate. */
export const path = <Rest extends string>(rest: Rest): `communities/${string}/${Rest}` => `communities/${encodeURIComponent(estateId)}/${rest}`;
/** The same as an address, for links and pictures. */
export const address = (rest: string): string => `/api/v1/public/${path(rest)}`;
