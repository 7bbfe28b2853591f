import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { Place } from './places.ts';

export const PLACE_TEXTS = {
  label: bilingual('按哪里的规定？', 'Which rules apply?'),
  hint: bilingual(
    '各省按拼音排列。没有您的城市，就选所在的省。',
    'Provinces are in alphabetical order. If your city is not listed, choose its province.',
  ),
  choose: bilingual('请选择', 'Choose a place'),
  unsupported: bilingual(
    '本系统没有这里的规则，不能正式表决。小区会按全国规定建立，可以用来整理名册、起草公告和彩排；天数和表决办法请问街道。',
    'Yepiao has no rules for this place, so it cannot hold an official poll. The community will use the national rules, and you can prepare the roll, draft notices and rehearse. Ask the subdistrict office about deadlines and voting methods.',
  ),
} satisfies Record<string, Bilingual>;

/** Labels a place in the list. A province with listed cities stands for the rest of its area. */
export function labelPlace({ name, supported }: Place, hasCities = false): Bilingual {
  const label = hasCities ? bilingual(`${name.zh}其他地方`, `Elsewhere in ${name.en}`) : name;
  return supported ? label : bilingual(`${label.zh}（暂不支持表决）`, `${label.en} (voting not supported yet)`);
}

export const labelFormerChoice = ({ name }: Place): Bilingual =>
  bilingual(`${name.zh}：仍按全国规定`, `${name.en}: still under the national rules`);

export const describeNewSupport = ({ name }: Place): Bilingual =>
  bilingual(
    `本小区还在按全国规定办，表决结果上带着警告。现在可以改按${name.zh}的规定了，内容见下。已经公示名册的表决，仍按原来的规则。`,
    `This community still uses the national rules, so its results carry a warning. You can now switch to the rules of ${name.en}, which are summarised below. Polls with a published roll keep their rules.`,
  );

export const labelSwitch = ({ name }: Place): Bilingual =>
  bilingual(`改按${name.zh}的规定，并保存`, `Switch to ${name.en} and save`);

export const describeAddress = ({ name }: Place): Bilingual =>
  bilingual(`地址像是在${name.zh}。`, `The address seems to be in ${name.en}.`);

export const labelCorrection = ({ name }: Place): Bilingual => bilingual(`改选${name.zh}`, `Choose ${name.en}`);
