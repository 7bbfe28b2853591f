/** The masked roll as it was published 名册公示, `roll.json`: canonical JSON by RFC 8785. */
import type { Json, Reader } from '../../crypto/json.ts';
import { oneOf, readCanonical, U32, wholeNumber } from '../json.ts';
import { readWeight, writeWeight, type Weight } from '../outcome/weight.ts';
import type { Part } from './agenda.ts';

/** Totals under both readings of the parking rule, and which one is frozen (指导规则 25). */
export interface RollTotals {
  readonly parkingCounts: boolean;
  readonly withParking: Weight;
  readonly withoutParking: Weight;
}

/** The totals that the poll counts by. */
export const frozenTotals = ({ parkingCounts, withParking, withoutParking }: RollTotals): Weight =>
  parkingCounts ? withParking : withoutParking;

export const writeRollTotals = (totals: RollTotals): Json => ({
  parking_counts: totals.parkingCounts,
  with_parking: writeWeight(totals.withParking),
  without_parking: writeWeight(totals.withoutParking),
});

export interface Unit {
  /** 楼栋, 单元, 房号, as one text that no other unit has. */
  readonly address: string;
  readonly part: Part;
  readonly use: 'residential' | 'shop' | 'parking' | 'storage';
  /** In 0.01 m². */
  readonly area: number;
  /** Whether the area is part of the voter's weight. */
  readonly counts: boolean;
}

interface Voter {
  readonly number: number;
  /** The voter's weight by area, in 0.01 m². */
  readonly area: number;
  /** All units, also those that do not count. */
  readonly units: readonly Unit[];
}

export interface MaskedRoll {
  readonly totals: RollTotals;
  /** Everyone who may vote, by number. */
  readonly voters: readonly Voter[];
}

/** How many households 户 there are: homes and shops. A parking space or a storage room is nobody's household. */
export const householdsOf = ({ voters }: MaskedRoll): number =>
  voters.flatMap(({ units }) => units).filter(({ use }) => use === 'residential' || use === 'shop').length;

const use = oneOf('residential', 'shop', 'parking', 'storage');

function unit(reader: Reader): Unit {
  const { address, use: purpose, area, counts } = reader.fields(['address', 'use', 'area', 'counts']);
  const { building, stair, room } = address.fields(['building', 'stair', 'room']);
  return {
    address: JSON.stringify([building.text(), stair.text(), room.text()]),
    part: { building: building.text(), stair: stair.text() },
    use: use(purpose),
    area: wholeNumber(area),
    counts: counts.bool(),
  };
}

function voter(reader: Reader): Voter {
  const { number, name, area, units } = reader.fields(['number', 'name', 'area', 'units']);
  name.text();
  return { number: number.count(U32), area: wholeNumber(area), units: units.list(unit) };
}

export const readRoll = (bytes: Uint8Array): MaskedRoll =>
  readCanonical(bytes, (reader) => {
    const { totals, voters } = reader.fields(['totals', 'voters']);
    const own = totals.fields(['parking_counts', 'with_parking', 'without_parking']);
    return {
      totals: {
        parkingCounts: own.parking_counts.bool(),
        withParking: readWeight(own.with_parking),
        withoutParking: readWeight(own.without_parking),
      },
      voters: voters.list(voter),
    };
  });
