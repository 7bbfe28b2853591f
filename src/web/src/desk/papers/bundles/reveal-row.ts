/** Scrolls a list to one of its rows. Unlike `scrollIntoView`, this never moves the page away from the entry field. */
export function revealRow(list: HTMLElement | null, index: number): void {
  const row = list?.children[index];
  if (list && row instanceof HTMLElement) list.scrollTop = row.offsetTop - list.clientHeight / 2;
}
