/** Petitions in words, for the estate's page and the desk. */
import { said, type Said } from '../audit/said.ts';
import type { Schema } from './asked.ts';
import { area, dayNamed, people } from './figures.ts';

export type Petition = Schema<'Petition'>;
export type Details = Schema<'PetitionDetails'>;

export const TITLES: Readonly<Record<Petition['kind'], Said>> = {
  meeting: said('提议召开业主大会临时会议', 'Call an extraordinary assembly'),
  recall: said('提议罢免业委会委员', 'Recall members of the committee'),
  first_meeting: said('申请召开首次业主大会', 'Hold the first assembly'),
};

export const STATES: Readonly<Record<Petition['state'], Said>> = {
  open: said('正在签名', 'Open'),
  handed_in: said('已递交', 'Handed in'),
  abandoned: said('发起人已放弃', 'Given up'),
  lapsed: said('已过期', 'Lapsed'),
};

export const WAYS: Readonly<Record<Details['signatures'][number]['way'], Said>> = {
  phone: said('手机验证', 'by phone'),
  door: said('上门签字', 'at the door'),
  paper: said('纸质表', 'on paper'),
  mandate: said('委托他人', 'by mandate'),
};

export const UNCHECKED = said('未核对', 'Not checked');
export const TABLE = said('联名签名册', 'Table of signatures');
export const DIGEST = said('签名册校验码', 'Digest of the list');

/** How many have to sign: in figures where the totals are known, else in per cent. */
export function describeNeed(threshold: Petition['threshold']): Said {
  const share = said(`${threshold.percent}%`, `${threshold.percent}%`);
  const heads = threshold.people === undefined ? share : people(threshold.people);
  const floor = threshold.area === undefined ? share : area(threshold.area);
  return {
    people: said(`签名的业主要达到 ${heads.zh}`, `It takes ${heads.en} of the owners`),
    both: said(`人数要达到 ${heads.zh}，面积也要达到 ${floor.zh}`, `It takes ${heads.en} of the owners and ${floor.en} of the area`),
    either: said(`人数达到 ${heads.zh}，或者面积达到 ${floor.zh}，就够了`, `It takes ${heads.en} of the owners or ${floor.en} of the area`),
  }[threshold.of];
}

/** What a petition that is handed in asks of whom, and by when. */
export function describeDue({ kind }: Petition, day: string): Said {
  const { zh, en } = dayNamed(day);
  return kind === 'first_meeting'
    ? said(`请街道在 ${zh}以前（含当天）组建筹备组。`, `The subdistrict office is to form a preparatory group by ${en}.`)
    : said(
        `请业委会在 ${zh}以前（含当天）组织召开业主大会。到期不办的，业主可以找街道。`,
        `The committee is to call the assembly by ${en}. If it does not, owners can turn to the subdistrict office.`,
      );
}

/** Stands for the source of a period that no statute of the place sets, which alone would read as if nothing had to be done. */
export const DEFAULT_PERIODS = {
  answer_petition: said(
    '开会是法定义务（《物业管理条例》第 13 条）。只有天数是本系统定的，当地另有规定的，按当地的。',
    'The law requires the assembly (Property Management Regulation, article 13). Only the number of days is this program’s; a local rule goes first.',
  ),
  form_group: said('期限的天数是本系统定的，当地另有规定的，按当地的。', 'The number of days is this program’s; a local rule goes first.'),
};

export function describeCheck({ signed, reached }: NonNullable<Details['check']>): Said {
  const [heads, floor] = [people(signed.people), area(signed.area)];
  return said(
    `按现在的业主名册核对：相符的有 ${heads.zh}、${floor.zh}，${reached ? '达到' : '没有达到'}要求。`,
    `By today’s roll, ${heads.en} with ${floor.en} have signed, which is ${reached ? 'enough' : 'not enough'}.`,
  );
}
