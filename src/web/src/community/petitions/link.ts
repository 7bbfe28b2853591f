import { linkTo } from '../../public/place.ts';

/** Returns a petition's full URL, for sharing. */
export const petitionUrl = (id: string): string => `${location.origin}${location.pathname}${linkTo('petitions', id)}`;
