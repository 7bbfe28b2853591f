import { linkTo } from '../../public/place.ts';

/** The whole address of a petition, to be passed on. */
export const toSharedLink = (id: string): string => `${location.origin}${location.pathname}${linkTo('petitions', id)}`;
