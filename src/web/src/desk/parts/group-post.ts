/**
 * Something that concerns all owners, to be pasted into the estate's WeChat group. It is always in Chinese, like the
 * notices.
 */
export interface Post {
  readonly title: string;
  readonly lines: readonly string[];
  /** Where on this site the owners read more, such as `/e/ID#/board/ID`. */
  readonly path: string;
}
