/** The public certificate, which has exact head counts and the verdict on area (protocol.md Part I, 22). */
import type { Json, Reader } from '../../../crypto/json.ts';
import { showInEdition, withUnitAreas } from '../../head-counts.ts';
import { totalOf, type AreaBounds } from '../../outcome/area-bounds.ts';
import { participation } from '../../outcome/law.ts';
import { extentSentence } from '../../outcome/sentence.ts';
import { writeNumber, writeWeight, type Weight } from '../../outcome/weight.ts';
import { nth } from '../../said.ts';
import { labelExtent } from '../agenda.ts';
import type { FigureWriter } from '../certificate.ts';
import { DecideFault, type ItemResult } from '../decide.ts';
import type { Package } from '../package.ts';
import type { Rules } from '../rules.ts';
import { checkClaims } from './claims.ts';
import { adoptOutcome } from './outcomes.ts';
import { spanOf } from './ranges.ts';
import { describePublicItem } from './sentences.ts';
import { writeHeadCount } from './turnout.ts';

export interface PublicBasis {
  readonly announced: Package;
  readonly rules: Rules;
  readonly bounds: AreaBounds;
  readonly entitled: Weight;
}

/**
 * Returns the items in head counts, with their public sentences. A public record has no areas to decide by, so its
 * outcomes are those of the `stated` items. Throws a `DecideFault` if the ranges rule one out.
 */
export function toPublicItems(
  { announced, rules, bounds, entitled }: PublicBasis,
  items: readonly ItemResult[],
  stated: readonly Reader[],
): ItemResult[] {
  const poll = { bounds, entitled, ranking: rules.ranking, isFirstRound: announced.follows === undefined };
  const scope = announced.extent.length > 0 ? [extentSentence(labelExtent(announced.extent))] : [];
  const adopted = items.map((item, position) => adoptOutcome(withUnitAreas(item), stated[position]));

  return adopted.map((item, position) => {
    const areaCheck = checkClaims(poll, item);
    if (!areaCheck) {
      throw new DecideFault(
        `第 ${nth(position)} 项：按这样的人数，不管是哪些户，面积都得不出证书上的结果`,
        `items[${position}]: no areas within the ranges give this outcome`,
      );
    }
    return { ...item, areaCheck, sentences: [...scope, ...describePublicItem(poll, item, rules.blank)] };
  });
}

/** Takes only head counts from an item. Every area comes from the roll or the turnout. */
export function writePublicFigures(bounds: AreaBounds, entitled: Weight): FigureWriter {
  const everybody = totalOf(bounds);

  function writeVotes(votes: Weight): Json {
    const { least, most } = spanOf(bounds, votes);
    return {
      people: writeNumber(votes.people),
      area_range: { least: writeNumber(least.area), most: writeNumber(most.area) },
    };
  }

  return {
    total: () => writeWeight(entitled),
    part: writeHeadCount,
    votes: writeVotes,
    standing: (standing) => showInEdition('public', { ...standing }),
    quorum: ({ tookPart, participation: { people } }) =>
      tookPart.people === everybody.people
        ? { took_part: writeWeight(everybody), participation: { ...participation(everybody, entitled).standing } }
        : { took_part: writeVotes(tookPart), participation: { people } },
  };
}
