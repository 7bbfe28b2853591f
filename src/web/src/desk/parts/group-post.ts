/** An announcement to paste into the community's WeChat group. Like notices, it is always in Chinese. */
export interface Post {
  readonly title: string;
  readonly lines: readonly string[];
  /** The path of the page with the details, such as `/e/ID#/board/ID`. */
  readonly path: string;
}
