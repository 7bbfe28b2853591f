import { extentSaid, type Part } from '../../base/extent.ts';
import { area, count, people } from '../../base/figures.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  scope: bilingual('表决范围', 'Who decides'),
  whole: bilingual('全小区', 'The whole community'),
  part: bilingual(
    '只由部分楼栋或单元表决（例如修一栋楼的屋顶）',
    'Only some buildings or stairwells (for example, to repair one roof)',
  ),
  hint: bilingual(
    '人数和面积只算范围内的房屋。公布名册以后，范围不能再改。',
    'Only the owners and floor area of the selected flats count. The scope cannot change once the roll is published.',
  ),
  noRoll: bilingual(
    '还没有业主名册。请先导入名册，再选楼栋和单元。',
    'There is no roll yet. Import it first, then choose buildings and stairwells.',
  ),
  noBuildings: bilingual(
    '名册上没有楼栋名称，不能按楼栋或单元划范围。',
    'The roll does not list any buildings, so none can be chosen.',
  ),
  none: bilingual('请勾选楼栋或单元。', 'Tick buildings or stairwells.'),
  wholeOnly: bilingual(
    '业主委员会、物业公司、议事规则和管理规约，要由全小区表决。请改选“全小区”，或者把这些事项放到另一次表决。',
    'The whole community must vote on the committee, the property company, the rules of procedure and the management rules. Choose “The whole community”, or move these items to another poll.',
  ),
  allPay: bilingual(
    '范围是全小区：所有业主都要投票，费用也由所有业主分摊。只修一栋楼或一个单元的，请把表决范围改成那一栋或那个单元。',
    'The whole community decides: all owners vote, and all owners pay. For work on one building or stairwell, let only its owners decide.',
  ),
  onlyNamed: (named: readonly Part[]): Bilingual =>
    bilingual(
      `事项里写的是${extentSaid(named).zh}，表决范围却是全小区。`,
      `The item mentions ${extentSaid(named).en}, but the whole community will vote on it.`,
    ),
  apart: bilingual(
    '这次还有要由全小区表决的事项，请把维修的事放到另一次表决。',
    'Other items in this poll need the whole community. Move the repair to a separate poll.',
  ),
  narrow: (named: readonly Part[]): Bilingual =>
    bilingual(`改为只由${extentSaid(named).zh}表决`, `Let only ${extentSaid(named).en} decide`),
  onlyStair: (stair: Bilingual): Bilingual => bilingual(`整栋只有${stair.zh}`, `its only stairwell is ${stair.en}`),
  weight: (own: { people: number; area: number }): Bilingual =>
    bilingual(`${people(own.people).zh} · ${area(own.area).zh}`, `${people(own.people).en} · ${area(own.area).en}`),
  named: (scope: readonly Part[]): Bilingual =>
    bilingual(`表决范围：${extentSaid(scope).zh}`, `Who decides: ${extentSaid(scope).en}`),

  shares: bilingual('各户预计分摊', 'Each flat’s estimated share'),
  table: bilingual('分摊表', 'Cost shares'),
  rule: (units: number, centi: number): Bilingual =>
    bilingual(
      `由 ${count(units)} 套房屋（含车位），共 ${area(centi).zh}，按面积分摊到分。这是估算，实际扣款以维修资金管理部门的账目为准。`,
      `The cost is split by floor area across ${count(units)} units, including parking spaces (${area(centi).en} in total). This is an estimate. The maintenance fund office determines the actual charges.`,
    ),
  agreedHint: bilingual(
    '业主另有约定的，请修改这一项，选“按业主的约定”，再附上约定的表。',
    'If the owners have agreed on a different way to split the cost, edit the item, choose “As the owners agreed” and attach their table.',
  ),
  flat: bilingual('房号', 'Flat'),
  area: bilingual('面积', 'Area'),
  print: bilingual('打印分摊表', 'Print cost shares (in Chinese)'),
  save: bilingual('导出分摊表（Excel）', 'Export cost shares to Excel'),
  settle: bilingual('完工后按结算金额分摊', 'Split the final cost after the work'),
  finalSum: bilingual('结算金额（元）', 'Final cost (yuan)'),
  finalHint: bilingual(
    '不能超过表决通过的金额；超出的，要重新表决。',
    'This cannot exceed the approved amount. A higher cost needs a new vote.',
  ),
};
