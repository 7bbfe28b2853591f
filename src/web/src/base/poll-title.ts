/** A poll's title, which often begins with the community's name. */
interface Titled {
  readonly title: string;
  readonly community_name: string;
}

/** Returns the title without the community's name, which the page header already shows. */
export const titleOf = ({ title, community_name: community }: Titled): string =>
  (title.startsWith(community) && title.slice(community.length).trim()) || title;

/** Returns the title with the community's name, for text that is shared or saved. */
export const fullTitleOf = (poll: Titled): string => `${poll.community_name} · ${titleOf(poll)}`;
