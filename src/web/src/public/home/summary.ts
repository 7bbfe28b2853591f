/** The published result in brief: what the first screen and the picture say. */
import { said, type Said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { orNone } from '../../base/asked.ts';
import { shortPercent } from '../../base/figures.ts';
import { path, type Poll } from '../poll.ts';
import { electedOf, meaningOf, outcomeOf, tagOf, verdictOf, type Tone, type Verdict } from '../result/verdict.ts';

export interface Face {
  readonly name: string;
  readonly photo?: string | undefined;
}

export interface ItemSummary {
  readonly title: string;
  readonly word: Said;
  readonly tone: Tone;
  readonly meaning: Said | undefined;
  /** Empty for a matter, and where nobody was elected. */
  readonly elected: readonly Face[];
  /** Whether the faces say all: every seat is taken. */
  readonly isComplete: boolean;
}

export interface Summary extends Verdict {
  readonly turnout: Said;
  readonly items: readonly ItemSummary[];
  readonly unanswered: Said | undefined;
}

export async function loadSummary(poll: Poll): Promise<Summary> {
  const { certified, objections_unanswered: open } = await fetchJson(path('result'));
  const isTied = certified.items.some((item) => item.type === 'committee' && item.readings.by_rule.ties.length > 0);
  const lot = isTied ? await orNone(fetchJson(path('tie-lot'))) : null;

  const items = certified.items.map((item, index): ItemSummary => {
    const outcome = outcomeOf(item, lot);
    const announced = poll.items[index];
    const candidates = announced?.type === 'committee' ? announced.candidates : [];
    const elected =
      item.type === 'committee'
        ? electedOf(item, lot).map((name, rank) => {
            // Two candidates may have one name, so the position decides. Those whom a lot gave a seat come last.
            const position = item.elected[rank]?.position ?? item.options.findIndex((option) => option.name === name);
            return { name, photo: candidates[position]?.photo };
          })
        : [];
    return {
      title: item.title,
      ...tagOf(outcome),
      meaning: meaningOf(outcome),
      elected,
      isComplete: outcome.verdict === 'complete',
    };
  });

  const { took_part: part, entitled: whole } = certified.participation;
  const [byPeople, byArea] = [shortPercent(part.people, whole.people), shortPercent(part.area, whole.area)];
  return {
    ...verdictOf(certified.items.map((item) => outcomeOf(item, lot))),
    turnout: said(`参与人数 ${byPeople}，面积 ${byArea}`, `Turnout ${byPeople} by people, ${byArea} by area`),
    items,
    unanswered: open > 0 ? said(`还有 ${open} 条异议没有答复`, `Objections not answered yet: ${open}`) : undefined,
  };
}
