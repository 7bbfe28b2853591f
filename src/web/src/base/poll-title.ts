/** A poll's title, which often begins with the estate's name. */
interface Titled {
  readonly title: string;
  readonly community_name: string;
}

/** Without the estate's name, which stands in the page's head. */
export const titleOf = ({ title, community_name: estate }: Titled): string =>
  (title.startsWith(estate) && title.slice(estate.length).trim()) || title;

/** With the estate's name, for what leaves the page. */
export const fullTitleOf = (poll: Titled): string => `${poll.community_name} · ${titleOf(poll)}`;
